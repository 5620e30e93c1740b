// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { courseAddress } from '../../../course/address.ts';
import { listBuiltInLectures } from '../../../course/lecture/library.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { slugOf } from '../../../text/slug.ts';
import { presentLecture, pressUntilLectureEnds } from '../../testing/remote.tsx';

afterEach(() => useCourseContext.setState(NO_COURSE));

// After a change, run this file with -u and read the difference: a class will see it.
it.each(listBuiltInLectures())(
  'shows the transcript of $title',
  { timeout: 600_000 },
  async (lecture) => {
    await presentLecture(courseAddress(lecture));
    const screens = await pressUntilLectureEnds('PageDown');
    await expect(`${screens.join('\n')}\n`).toMatchFileSnapshot(
      `../../../course/lecture/transcripts/${slugOf(lecture.title)}.txt`,
    );
  },
);

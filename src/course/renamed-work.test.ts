import { expect, test } from 'vitest';
import { parseCourse } from './course-text.ts';
import { markClass } from './homework/marking.ts';
import { loadCourse } from './load-course.ts';
import { decodeState, encodeState } from './platforms/saved-state.ts';
import { answerAll, OWN_STORY, storyLink, submissionText } from './testing/homework.ts';

const link = await storyLink(OWN_STORY);
const assignment = (suffix) => loadCourse(parseCourse(`# Assignment: Week 1\n- ${link}${suffix}`));
const [before, after] = [await assignment(''), await assignment(' | Another title')];
const work = answerAll(before.items, 0, 'predicted');

test('a hand-in keeps its marks when the lecturer renames a story', async () => {
  const marks = async (course) =>
    (await markClass(course, [new File([submissionText(before, 'A', work)], 'a.json')])).students[0]
      .marks;
  expect(after.items[0].key).not.toBe(before.items[0].key);
  expect((await marks(before)).map(({ status }) => status)).toContain('marked');
  expect(await marks(after)).toEqual(await marks(before));
});

test('a platform’s saved state survives the renaming too', () => {
  expect(Object.values(decodeState(after.items, encodeState(before.items, work).state))).toEqual(
    Object.values(work),
  );
});

import { expect, it } from 'vitest';
import { courseAddress, readCourseAddress } from './address.ts';
import { itemBlocksOf } from './course.ts';
import { parseCourse } from './course-text.ts';
import { designAddress } from './design/address.ts';
import { PROBLEMS } from './design/problems.ts';
import { listDesigns, withoutDesigns } from './held-designs.ts';
import { loadCourse } from './load-course.ts';

const [problem] = PROBLEMS;
const BARE = designAddress({ problem });
const SOLVED = designAddress({ problem, attempt: { design: problem.start, dropped: [] } });
const SHOWN = `${SOLVED}&tab=failures`;

const load = (...links) =>
  loadCourse(parseCourse(['# Course: Designs', ...links.map((link) => `- ${link}`)].join('\n')));
const open = (course) => loadCourse(readCourseAddress(courseAddress(course)));
const linksOf = (course) => itemBlocksOf(course).map(({ link }) => link);

it.each([[[SOLVED]], [[SOLVED, BARE]], [[BARE, SOLVED]], [[SOLVED, SHOWN]]])(
  'gives students the problem once, and no design: %#',
  async (links) => {
    const course = await load(...links);
    const shared = await open(withoutDesigns(course));
    expect(listDesigns(course)[0].title).toBe(problem.title);
    expect([linksOf(shared), shared.checksum]).toEqual([[BARE], course.checksum]);
  },
);

it('keeps a design that the lecturer chooses, and all of them for Present', async () => {
  const course = await load(SOLVED, SHOWN);
  expect(linksOf(await open(withoutDesigns(course, [SHOWN])))).toEqual([BARE, SHOWN]);
  expect(linksOf(await open(course))).toEqual([SOLVED, SHOWN]);
});

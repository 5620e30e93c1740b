import { expect, it } from 'vitest';
import { parseCourse } from '../course-text.ts';
import { warnAboutJudges } from '../homework/judge-warnings.ts';
import { loadCourse } from '../load-course.ts';

const assign = (link: string) => loadCourse(parseCourse(`# Assignment: Designs\n- ${link}`));

it.each([
  ['design/orders', 1],
  ['design/orders?judge=1', 0],
  ['design/orders?judge=2', 0],
  ['design/chat', 0],
])('warns only if %s gets the first judge without naming it', async (link, count) => {
  expect(warnAboutJudges(await assign(link))).toHaveLength(count);
});

it('marks a problem with a record with the judged time, and not the claimed one', async () => {
  const design = {
    protocol: 'dynamo',
    modes: { N: 3, R: 2, W: 2, quorum: 'strict' },
    servers: ['virginia', 'dublin', 'tokyo'],
  };
  const { items } = await assign('design/chat');
  const work = { moves: [JSON.stringify({ design, dropped: [] })], timeMillis: 1 };
  expect(await items[0]?.mark(work)).toMatchObject([
    { score: 1, response: expect.stringContaining('Its time is 174 ms.') },
  ]);
});

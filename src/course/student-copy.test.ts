import { expect, it } from 'vitest';
import { hashOf } from '../sim/run/fingerprint.ts';
import { courseAddress, readCourseAddress } from './address.ts';
import { challengeAddress } from './challenges/address.ts';
import { loadChallenge } from './challenges/library.ts';
import { withoutSolution } from './challenges/without-solution.ts';
import { itemBlocksOf } from './course.ts';
import { parseCourse } from './course-text.ts';
import { formatCourse } from './format-course.ts';
import { checksumOf } from './student-copy.ts';

const ITEMS = `
- design/orders?judge=2&design=ANSWER&run=2/ANSWER | Orders
- challenge/attack-alone?moves=ANSWER
- labs/unique-ids?credit=skills&grader=2&code=ANSWER
- exercise/quorums?seed=4`;

const assignment = parseCourse(`# Assignment: Week 5\nDue on Friday.${ITEMS}`);
const copy = readCourseAddress(courseAddress(assignment));

it('leaves designs, moves and code out of the link for students', () => {
  expect(itemBlocksOf(copy).map(({ link }) => link)).toEqual([
    '#/design/orders',
    '#/challenge/attack-alone',
    '#/labs/unique-ids?credit=skills',
    '#/exercise/quorums?seed=4',
  ]);
  expect(copy.description).toBe('Due on Friday.');
});

it('keeps the checksum that earlier hand-ins state, until the copy is edited', () => {
  const stated = hashOf(formatCourse(assignment)).slice(0, 8);
  for (const course of [assignment, copy, readCourseAddress(courseAddress(copy, 'mark'))])
    expect(checksumOf(course)).toBe(stated);
  expect(checksumOf({ ...copy, title: 'Week 6' })).not.toBe(stated);
});

it('keeps the answers in the lecturer’s editor, and in a lecture', () => {
  const lecture = parseCourse(`# Course: Week 5${ITEMS}`);
  for (const address of [courseAddress(assignment, 'edit'), courseAddress(lecture)])
    expect(formatCourse(readCourseAddress(address))).toContain(ITEMS);
});

it('leaves out the solution that is stored in a lecturer’s own challenge', async () => {
  const { scenario } = await loadChallenge('attack-alone');
  expect(scenario.challenge.solution).not.toHaveLength(0);
  const own = parseCourse(`# Assignment: Week 5\n- ${challengeAddress(scenario)}`);
  const [{ link }] = itemBlocksOf(readCourseAddress(courseAddress(own)));
  expect(link).toBe(challengeAddress(withoutSolution(scenario)));
});

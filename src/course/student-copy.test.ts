import { expect, it } from 'vitest';
import { hashOf } from '../sim/run/fingerprint.ts';
import { courseAddress, readCourseAddress } from './address.ts';
import { challengeAddress } from './challenges/address.ts';
import { loadChallenge } from './challenges/library.ts';
import { withoutSolution } from './challenges/without-solution.ts';
import { itemBlocksOf, slideBlocksOf } from './course.ts';
import { parseCourse } from './course-text.ts';
import { formatCourse } from './format-course.ts';
import { splitSlide } from './lecture/slide-block.ts';
import { parseSlide } from './lecture/slide-content.ts';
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

it('keeps the answers in the lecturer’s editor, and the design that a lecture shows', () => {
  expect(formatCourse(readCourseAddress(courseAddress(assignment, 'edit')))).toContain(ITEMS);
  const lecture = readCourseAddress(courseAddress(parseCourse(`# Course: Week 5${ITEMS}`)));
  expect(itemBlocksOf(lecture).map(({ link }) => link.includes('ANSWER'))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

it('shows a slide as before without its comments, and keeps those in its code', () => {
  const markdown =
    'One\n// Hint\ntwo\n~~~\n// Code\n~~~\nfigure: history\nP1: W(x)1\n // Hint\nP2: R(x)1';
  const lecture = parseCourse(`# Course: Week 5\n\`\`\`slide Title\n${markdown}\n\`\`\``);
  const [{ text }] = slideBlocksOf(readCourseAddress(courseAddress(lecture)));
  expect(text).not.toContain('Hint');
  expect(parseSlide(splitSlide(text).markdown)).toEqual(parseSlide(markdown));
});

it('leaves out the solution that is stored in a lecturer’s own challenge', async () => {
  const { scenario } = await loadChallenge('attack-alone');
  expect(scenario.challenge.solution).not.toHaveLength(0);
  const own = parseCourse(`# Assignment: Week 5\n- ${challengeAddress(scenario)}`);
  const [{ link }] = itemBlocksOf(readCourseAddress(courseAddress(own)));
  expect(link).toBe(challengeAddress(withoutSolution(scenario)));
});

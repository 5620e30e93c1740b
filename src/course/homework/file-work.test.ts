import { expect, it } from 'vitest';
import { assignmentIdOf } from '../course.ts';
import { parseCourse } from '../course-text.ts';
import { loadCourse } from '../load-course.ts';
import { workToMark } from './file-work.ts';

const keyOf = (seed) => `exercise/quorums?seed=${seed}`;
const load = (heading, seeds) =>
  loadCourse(
    parseCourse(
      [`# Assignment: ${heading}`, ...seeds.map((seed) => `- ${keyOf(seed)}`)].join('\n'),
    ),
  );

const work = { [keyOf(1)]: { responses: [] } };
const released = { format: 'quorate-submission', title: 'Week 1', checksum: 'earlier', work };
const current = { ...released, id: 'first', items: [1, 2].map(keyOf) };
const pinned = `Week one\nid: ${assignmentIdOf(released)}`;

it.each([
  ['a corrected title', current, 'Week one\nid: first', [2, 1]],
  ['a copy that was typed without the ID', current, 'Week 1', [1, 2]],
  ['a corrected title and an added item', current, 'Week one\nid: first', [1, 2, 3]],
  ['a corrected title and a replaced item', current, 'Week one\nid: first', [3, 2]],
  ['edited items', current, 'Week 1\nid: first', [1, 3]],
  ['a title that was corrected after a file of 1.8', released, pinned, [1, 2]],
  ['an ID that was added after a file of 1.8', released, 'Week 1\nid: first', [1, 2]],
])('accepts a hand-in despite %s', async (_, file, heading, seeds) => {
  expect(await workToMark(await load(heading, seeds), file)).toEqual(work);
});

it.each([
  ['a copied ID', current, 'Week 2\nid: first', [3, 4], 'no item in common'],
  ['a copied ID, in a file of 1.8', released, pinned, [3], 'no item in common'],
  ['only the title in common', released, 'Week 1', [3], 'no item in common'],
  ['the same title, and no ID', current, 'Week 1', [1, 3], 'also called'],
  ['the same title', current, 'Week 1\nid: second', [1, 2], 'also called'],
  ['the same title, in a file of 1.8', released, 'Week 1\nid: second', [3], 'also called'],
])('refuses a hand-in for another assignment with %s', async (_, file, heading, seeds, error) => {
  await expect(workToMark(await load(heading, seeds), file)).rejects.toThrow(error);
});

it.each(['ID: first', 'id: week 1', 'id:'])('refuses the mistyped line "%s"', (line) => {
  expect(() => parseCourse(`# Assignment: Week 1\n${line}`)).toThrow('Line 2: Write the ID');
});

import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { parseCourse } from '../course-text.ts';
import { loadCourse } from '../load-course.ts';
import { answerAll, HOMEWORK, perfectWork, submissionText } from '../testing/homework.ts';
import { markRows } from './mark-table.ts';
import { markClass } from './marking.ts';

const course = await loadCourse(parseCourse(HOMEWORK));
const perfect = await perfectWork(course);
const zip = (files) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, content]) => [
        path,
        typeof content === 'string' ? strToU8(content) : content,
      ]),
    ),
  );
const handIn = (name, work, changes = {}) =>
  JSON.stringify({ ...JSON.parse(submissionText(course, name, work)), ...changes });
const mark = (files) =>
  markClass(
    course,
    Object.entries(files).map(([name, content]) => new File([content], name)),
  );

test('a platform’s zip file is marked by path, and every file in it gets a row', async () => {
  const result = await mark({
    'all.ZIP': zip({
      'A_1_file/week.json': handIn('A', perfect),
      'B_2_file/week.zip': zip({ 'week.json': handIn('B', {}) }),
      'C_3_file/week.json': handIn('A', perfect),
      'D_4_file/video.mp4': new Uint8Array(3_000_000),
      '__MACOSX/A_1_file/._week.json': 'x',
    }),
    'broken.zip': 'PK',
  });
  const rows = markRows(course, result)
    .slice(1)
    .map((row) => [row.at(-3), row[2], row.at(-2)]);
  expect(rows).toEqual([
    ['all.ZIP/A_1_file/week.json', '5', ''],
    ['all.ZIP/B_2_file/week.zip/week.json', '0', ''],
    ['all.ZIP/D_4_file/video.mp4', '', expect.stringContaining('2 MB')],
    ['broken.zip', '', expect.stringContaining('damaged')],
    ['all.ZIP/C_3_file/week.json', '', 'Not marked. It is a copy of all.ZIP/A_1_file/week.json.'],
  ]);
});

test('a zip file with too many files is refused', async () => {
  const many = Object.fromEntries(
    Array.from({ length: 2_001 }, (_, index) => [`${index}.json`, '']),
  );
  await expect(mark({ 'all.zip': zip(many) })).rejects.toThrow('at most 2,000');
});

test('identical work is noted only with the same save time, even if it has the same mistakes', async () => {
  const wrong = answerAll(course.items, 0, 'late');
  const { students } = await mark({
    a: handIn('A', perfect, { savedAt: '1' }),
    b: handIn('B', perfect, { savedAt: '1' }),
    c: handIn('C', perfect, { savedAt: '2' }),
    d: handIn('D', wrong, { savedAt: '3' }),
    e: handIn('E', wrong, { savedAt: '4' }),
  });
  expect(students.map(({ notes }) => notes.find((note) => note.includes('same')))).toEqual([
    'Has the same work and save time as b.',
    'Has the same work and save time as a.',
    undefined,
    undefined,
    undefined,
  ]);
});

test('an ID with leading zeros stays text in a spreadsheet, and unchanged for a program', async () => {
  const result = await mark({ a: handIn('A', {}, { studentId: '00123' }) });
  expect(markRows(course, result)[1][1]).toBe('00123');
});

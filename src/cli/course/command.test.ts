import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { courseAddress } from '../../course/address.ts';
import { parseCourse } from '../../course/course-text.ts';
import { loadCourse } from '../../course/load-course.ts';
import { HOMEWORK, perfectWork, submissionText } from '../../course/testing/homework.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { courseCommand } from './command.ts';

const course = await loadCourse(parseCourse(HOMEWORK));

const run = async (...args) => {
  const output = [];
  const write = (text) => output.push(text);
  return { status: await courseCommand(args, { write, writeError: write }), text: output.join('') };
};

test('marks a folder, names a damaged file and keeps names as text', async () => {
  const folder = temporaryFolder({
    'week.txt': HOMEWORK,
    'a.json': submissionText(course, '=1+1', await perfectWork(course)),
    'b.json': submissionText(course, 'Student\u001b[2J', {}),
    'c.json': '{',
  });
  const csv = join(folder, 'marks.csv');
  const { status, text } = await run('mark', join(folder, 'week.txt'), folder, '--csv', csv);
  expect(status).toBe(1);
  expect(text.match(/\w+\.\w+(?=: Not marked)/g)).toEqual(['c.json']);
  expect(text).not.toContain('\u001b');
  expect(readFileSync(csv, 'utf8')).toContain(`\r\n"'=1+1",,5,5,1,1,1,1,1,`);
});

test('exports a course given as a link', async () => {
  const path = join(temporaryFolder({}), 'new', 'bank.txt');
  expect(
    (await run('export', `https://example.org/${courseAddress(course)}`, '--gift', path)).status,
  ).toBe(0);
  expect(readFileSync(path, 'utf8')).toMatch(/^\$CATEGORY: Week 1\n/);
});

test('treats a single story as an assignment', async () => {
  const path = join(temporaryFolder({}), 'course.txt');
  await run('export', 'abd/first-visit', '--text', path);
  expect(readFileSync(path, 'utf8')).toMatch(/^# Assignment: .*- abd\/first-visit\n$/s);
});

test('never overwrites its input', async () => {
  const path = join(temporaryFolder({ 'week.txt': HOMEWORK }), 'week.txt');
  expect(await run('export', path, '--gift', path)).toEqual({
    status: 2,
    text: expect.stringContaining('overwrite'),
  });
  expect(readFileSync(path, 'utf8')).toBe(HOMEWORK);
});

test('"help mark" describes that command', async () => {
  expect(await run('help', 'mark')).toMatchObject({
    status: 0,
    text: expect.stringContaining('--csv'),
  });
});

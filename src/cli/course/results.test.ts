import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseCourse } from '../../course/course-text.ts';
import { formatProgress } from '../../course/homework/jobs.ts';
import { loadCourse } from '../../course/load-course.ts';
import { HOMEWORK, perfectWork, submissionText } from '../../course/testing/homework.ts';
import { readLabAddress } from '../../labs/link.ts';
import { loadLab } from '../../labs/load.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { courseCommand } from './command.ts';
import { siteOfAssignment } from './feedback.ts';

const course = await loadCourse(parseCourse(HOMEWORK));
const perfect = Object.entries(await perfectWork(course));

const classOf = (files) => {
  const folder = temporaryFolder(files);
  const results = join(folder, 'results');
  const mark = async (...args) => {
    let [out, error] = ['', ''];
    const terminal = { write: (text) => (out += text), writeError: (text) => (error += text) };
    const status = await courseCommand(
      ['mark', join(folder, 'week.txt'), folder, ...args],
      terminal,
    );
    return { status, out, error };
  };
  return { folder, results, mark, markInto: (...args) => mark('--results', results, ...args) };
};

const handIns = Array.from({ length: 8 }, (_, index) =>
  submissionText(
    course,
    `Student ${index % 7}`,
    Object.fromEntries(perfect.filter((_, bit) => (index >> bit) & 1)),
  ),
);
const CLASS = {
  'week.txt': HOMEWORK,
  ...Object.fromEntries(handIns.map((text, index) => [`${index}.json`, text])),
  'copy.json': handIns[1],
  'renamed.json': handIns[3].replace('Student 3', 'Student 9'),
  'damaged.json': '{',
};

test('shards merge into the table of one run, and a merge names those that are missing', async () => {
  const { mark, markInto } = classOf(CLASS);
  const { out, status } = await mark('--csv', '-');
  for (const text of ['Has the same work', 'It is a copy', 'One of 2 files', 'Q1: Not answered.'])
    expect(out).toContain(text);
  expect((await markInto('--shard', '2/3')).status).toBe(0);
  const early = await markInto('--merge');
  expect(early).toMatchObject({ status: 1, out: '' });
  const missing = early.error.match(/(?<=Shard )\d\/3/g);
  expect(missing).not.toContain('2/3');
  for (const shard of missing) await markInto('--shard', shard);
  expect(await markInto('--merge', '--csv', '-')).toMatchObject({ out, status });
});

test('a second run marks only what is damaged, and uses nothing from another assignment', async () => {
  const { folder, markInto, results } = classOf(CLASS);
  const { out } = await markInto();
  const stored = join(
    results,
    readdirSync(results).find((name) => name.startsWith('marks-')),
  );
  writeFileSync(join(stored, readdirSync(stored)[0]), '{"value":{}}');
  expect(await markInto()).toMatchObject({
    out,
    error: expect.stringContaining('stored, 1 to mark'),
  });
  writeFileSync(join(folder, 'week.txt'), `${HOMEWORK}\n- labs/abd\n`);
  expect((await markInto('--merge')).error).toMatch(/another assignment.*Not merged/s);
});

test('feedback links each failed check to its run, and keeps a name as text', async () => {
  const text = '# Assignment: Labs\n\n- labs/abd\n- labs/unique-ids\n';
  const { starter: code } = await loadLab('unique-ids');
  const handIn = submissionText(await loadCourse(parseCourse(text)), '../<i>A', {
    'lab/unique-ids': { code },
  });
  const { markInto, results } = classOf({ 'week.txt': text, 'a.json': handIn });
  const { out } = await markInto(
    '--workers',
    '1',
    '--csv',
    '-',
    '--site',
    'https://example.org/q/',
  );
  expect(out).toMatch(/Q2: .*handed out the ID/);
  const [name] = readdirSync(join(results, 'feedback'));
  const page = readFileSync(join(results, 'feedback', name), 'utf8');
  expect(page).not.toContain('<i>');
  const [, link] = /Q2.*?"https:\/\/example.org\/q\/([^"]*)">Watch this run/s.exec(page);
  expect(readLabAddress(link.replaceAll('&amp;', '&'))).toMatchObject({
    source: code,
    run: expect.any(String),
  });
  expect((await markInto('--merge', '--seed', '5')).status).toBe(1);
});

test.each([
  ['https://example.org/q/#/course/1/abc', 'https://example.org/q/'],
  ['<https://example.org/index.html?embed#/course/1/abc>', 'https://example.org/index.html'],
  ['# Assignment: A\n- https://example.org/q/#/labs/abd', 'https://example.org/q/'],
  ['# Assignment: A\nRead https://example.org/#/2\n- labs/abd', undefined],
])('feedback for %j leads to %s', (text, site) => {
  expect(siteOfAssignment(text)).toBe(site);
  expect(siteOfAssignment(join(temporaryFolder({ a: text }), 'a'))).toBe(site);
});

test.each([
  '--shard 0/2',
  '--shard 3/2',
  '--shard 1',
  '--shard 1/2 --merge',
  '--workers 0',
  '--site example',
])('refuses %s', async (args) => {
  const words = args.split(' ');
  expect(await classOf(CLASS).markInto(...words)).toMatchObject({
    status: 2,
    error: expect.stringContaining(words[0]),
  });
});

test('estimates the time left from the finished jobs', () => {
  expect(formatProgress(10, 300, 600_000)).toBe('Marked 10 of 300, about 4 h 50 min left');
});

test('fills in a grade sheet and packs the feedback, also when its output lies among the files', async () => {
  const sheet =
    'Identifier,Full name,Grade,Maximum grade\nParticipant 1,Student A,,20\nParticipant 2,Student B,,20\n';
  const { folder, mark } = classOf({
    'week.txt': HOMEWORK,
    'sheet.csv': sheet,
    'Student A_1_assignsubmission_file_a.json': submissionText(
      course,
      'a',
      Object.fromEntries(perfect),
    ),
  });
  const upload = (name) => mark('--sheet', join(folder, name), '--upload', folder);
  const first = await upload('sheet.csv');
  expect(first).toMatchObject({ status: 0, error: expect.stringContaining('Missing: Student B') });
  expect(readFileSync(join(folder, 'grades.csv'), 'utf8')).toContain('Student A,20,20');
  expect(await upload('sheet.csv')).toEqual(first);
  expect(await upload('grades.csv')).toMatchObject({
    status: 2,
    error: expect.stringContaining('overwrite'),
  });
});

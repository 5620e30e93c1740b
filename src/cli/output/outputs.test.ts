import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parseCourse } from '../../course/course-text.ts';
import { loadCourse } from '../../course/load-course.ts';
import { submissionText } from '../../course/testing/homework.ts';
import { loadLab } from '../../labs/load.ts';
import { quorateCommand } from '../main.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { writeOutput } from './write-output.ts';

const ASSIGNMENT = '# Assignment: Week 1\n- abd/first-visit\n';
const HAND_IN = submissionText(await loadCourse(parseCourse(ASSIGNMENT)), 'Student A', {});
const SHEET = 'Identifier,Full name,Grade,Maximum grade\nParticipant 1,Student A,,20\n';
const STUDENT = 'Student A_1_assignsubmission_file_a.json';
const INPUTS = {
  'week.txt': ASSIGNMENT,
  [STUDENT]: HAND_IN,
  'sheet.csv': SHEET,
  'a.ts': (await loadLab('unique-ids')).starter,
};

const WORK = {
  assignment: '# Assignment: Week 2\n- raft/first-visit\n',
  'assignment in UTF-16': Buffer.from(`\ufeff${ASSIGNMENT}`, 'utf16le'),
  story: '# Mine (ends 1 s)\non raft\n',
  chapter: '# Chapter: Quorums\n\nAny two overlap.\n',
  lab: '# Lab: Mine\n\n```starter\nexport {};\n```\n',
  solution: 'def start(node):\n    pass\n',
  'hand-in': HAND_IN,
  'exam results': 'Name,Student ID,Exam\r\nStudent A,1,71\r\n',
  'grade sheet': SHEET,
  'web page': '<!doctype html>\n<html lang="en">\n<title>Mine</title>\n',
  'question bank': '$CATEGORY: Mine\n\n::Quorum:: Two of three? {T}\n',
  'other package': zipSync({ 'imsmanifest.xml': strToU8('<manifest identifier="mine"/>') }),
  'zip of hand-ins': zipSync({ [STUDENT]: strToU8(HAND_IN) }),
};

const MARK = ['course', 'mark', '@week.txt', `@${STUDENT}`];
const UPLOAD = [...MARK, '--sheet', '@sheet.csv', '--upload', 'FOLDER'];

/** Each way to write a file, and the file's name. `@` stands for the folder of inputs. */
const WRITERS: readonly (readonly [string, readonly string[]])[] = [
  ['out.txt', ['course', 'export', '@week.txt', '--text', 'FILE']],
  ['out.gift', ['course', 'export', '@week.txt', '--gift', 'FILE']],
  ['out.html', ['course', 'export', '@week.txt', '--worksheet', 'FILE']],
  ['out.zip', ['course', 'export', '@week.txt', '--scorm', 'FILE']],
  ['out.csv', [...MARK, '--csv', 'FILE']],
  ['grades.csv', UPLOAD],
  ['feedback.zip', UPLOAD],
  ['out.html', ['export', 'raft/figure-8', '--html', 'FILE']],
  ['out.json', ['lab', 'check', 'unique-ids', '@a.ts', '--gradescope', 'FILE']],
  ['out.zip', ['lab', 'export', 'unique-ids', '--gradescope', 'FILE']],
  ['quorate/node.py', ['lab', 'runtime', 'FOLDER']],
];

const run = async (words: readonly string[], inputs: string, folder = '', name = '') => {
  const places = { FOLDER: folder, FILE: `${folder}/${name}` };
  let text = '';
  const write = (part: string) => (text += part);
  const args = words.map((word) => places[word] ?? word.replace(/^@/, `${inputs}/`));
  return { status: await quorateCommand(args, { write, writeError: write }), text };
};

/** Puts a file in a new folder, and returns every spelling of a folder in which that name reaches it. */
const plant = (name: string, content: string | Uint8Array) => {
  const root = temporaryFolder({});
  const path = join(root, 'real', name);
  writeOutput(path, content);
  fs.mkdirSync(join(root, 'real/inner'));
  fs.symlinkSync(join(root, 'real'), join(root, 'link'));
  fs.symlinkSync(join(root, 'real/inner'), join(root, 'deep'));
  fs.mkdirSync(join(root, 'links', name, '..'), { recursive: true });
  fs.symlinkSync(path, join(root, 'links', name));
  const folders = ['real', 'link', 'links', 'real/missing/..', 'deep/..'].map(
    (each) => `${root}/${each}`,
  );
  return { path, folders: [...folders, relative('.', join(root, 'real'))] };
};

describe.each(WRITERS)('%s from %j', (name, words) => {
  it('never replaces work, however its path is spelt', async () => {
    const inputs = temporaryFolder(INPUTS);
    for (const [kind, content] of Object.entries(WORK)) {
      const { folders, path } = plant(name, content);
      // A folder's files are named by text, so for them `deep/..` is another, empty folder.
      for (const folder of folders.filter(
        (each) => words.includes('FILE') || !/deep\/\.\.$/.test(each),
      )) {
        const { status, text } = await run(words, inputs, folder, name);
        expect([status, text], `${kind} in ${folder}`).toEqual([
          2,
          expect.stringMatching(new RegExp(`(?=.*${name}).*overwrite`)),
        ]);
        expect(fs.readFileSync(path)).toEqual(Buffer.from(content));
      }
    }
  });

  // The others build the site or the command, or grade a lab.
  if (words[0] === 'course' ? !words.includes('--scorm') : words[1] === 'runtime')
    it('can be written twice', async () => {
      const [inputs, folder] = [temporaryFolder(INPUTS), temporaryFolder({})];
      for (const _ of [1, 2]) expect((await run(words, inputs, folder, name)).status).toBe(0);
    });
});

it.each([
  [[...MARK, '--csv'], /^Name,Student ID/],
  [['course', 'export', '@week.txt', '--text'], /^# Assignment/],
  [['course', 'export', '@week.txt', '--gift'], /^\$CATEGORY/],
  [['course', 'export', '@week.txt', '--worksheet'], /^<!doctype html>.*<\/html>\n$/s],
  [['course', 'export', '@week.txt', '--scorm'], /A zip file needs a name/],
  [['course', 'export', '@week.txt', '--text', '-', '--gift'], /Only one output/],
])('takes "-" for standard output: %j', async (words, text) => {
  expect((await run([...words, '-'], temporaryFolder(INPUTS))).text).toMatch(text);
  expect(fs.existsSync('-')).toBe(false);
});

it('has a case for every option that writes', async () => {
  const commands = [...(await run(['--help'], '')).text.matchAll(/^ {2}([a-z-]+) {2}/gm)]
    .map(([, name]) => name)
    .flatMap((name) => (name === 'course' ? ['course mark', 'course export'] : name));
  const options = [];
  for (const command of commands.filter((name) => name !== 'sweep'))
    for (const [flag] of (await run([...command.split(' '), '--help'], '')).text.matchAll(
      /--[\w-]+(?= <(file|folder)>)/g,
    ))
      options.push(flag);
  const tested = WRITERS.flatMap(([, words]) => words);
  // The first two only read. The others fill a folder with names of their own.
  expect(new Set(options.filter((flag) => !tested.includes(flag)))).toEqual(
    new Set(['--protocol', '--private', '--out', '--results']),
  );
});

it('replaces no input, under any name', async () => {
  const inputs = temporaryFolder({ ...INPUTS, 'report.csv': 'a,b\n' });
  fs.linkSync(join(inputs, 'sheet.csv'), join(inputs, 'hard.csv'));
  for (const name of ['sheet.csv', 'hard.csv', 'new/../sheet.csv', 'report.csv', 'up/grades.csv']) {
    const words = [...MARK, '@report.csv', '--sheet', '@sheet.csv', '--upload', '@up'];
    expect(await run([...words, '--csv', `@${name}`], inputs)).toEqual({
      status: 2,
      text: expect.stringContaining('a file that this command uses'),
    });
  }
  expect(fs.readFileSync(join(inputs, 'sheet.csv'), 'utf8')).toBe(SHEET);
});

it.each(['@', '@new/', '@week.txt/a.csv'])('names %s if it cannot be a file', async (path) => {
  const inputs = temporaryFolder(INPUTS);
  expect(await run([...MARK, '--csv', path], inputs)).toEqual({
    status: 2,
    text: expect.stringContaining(path.replace('@', `${inputs}/`)),
  });
});

it('keeps a link and the permissions of the file that it replaces', () => {
  const folder = temporaryFolder({ 'marks.csv': '1' });
  fs.chmodSync(join(folder, 'marks.csv'), 0o600);
  fs.symlinkSync('marks.csv', join(folder, 'link.csv'));
  writeOutput(join(folder, 'link.csv'), '2');
  expect(fs.readFileSync(join(folder, 'marks.csv'), 'utf8')).toBe('2');
  expect(fs.statSync(join(folder, 'marks.csv')).mode & 0o777).toBe(0o600);
});

it.skipIf(process.platform === 'win32')('keeps the earlier file if a write fails midway', () => {
  const folder = temporaryFolder({ 'marks.csv': 'earlier' });
  const script = `import { writeOutput } from '${new URL('./write-output.ts', import.meta.url)}';
    writeOutput(process.argv[1], 'x'.repeat(2e6));`;
  const node = [process.execPath, '--import=tsx', '--input-type=module', '-e', script];
  const { stderr } = spawnSync(
    'sh',
    ['-c', 'ulimit -f 1000; exec "$@"', 'sh', ...node, join(folder, 'marks.csv')],
    { encoding: 'utf8' },
  );
  expect(stderr).toContain('marks.csv was not written: file too large.');
  expect(fs.readdirSync(folder)).toEqual(['marks.csv']);
  expect(fs.readFileSync(join(folder, 'marks.csv'), 'utf8')).toBe('earlier');
});

it('writes files in one function only', () => {
  const folder = fileURLToPath(new URL('../..', import.meta.url));
  const writers = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.(tsx?|mjs)$/.test(path) && !/^tools\/|\.test\.|testing/.test(path))
    .filter((path) =>
      /\b((write|append|copy)File(Sync)?|createWriteStream|(cp|open|rename|truncate)Sync)\b/.test(
        fs.readFileSync(join(folder, path), 'utf8'),
      ),
    );
  expect(writers).toEqual(['cli/output/write-output.ts']);
});

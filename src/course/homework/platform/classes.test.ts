import { readdirSync } from 'node:fs';
import fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { startingGrade } from '../../../labs/grading/grade.ts';
import { parseCourse } from '../../course-text.ts';
import { loadCourse } from '../../load-course.ts';
import { submissionText } from '../../testing/homework.ts';
import { markRows } from '../mark-table.ts';
import { markClass } from '../marking.ts';
import { fillSheet } from './fill-sheet.ts';
import { parseGradeSheet } from './grade-sheet.ts';
import { canBeSameName } from './names.ts';

const course = await loadCourse(parseCourse('# Assignment: Week 1\n- labs/abd'));
const RIGHT = 'from quorate import *\nright';
const zip = (entries) =>
  zipSync(
    Object.fromEntries(
      entries.map(([path, data]) => [path, typeof data === 'string' ? strToU8(data) : data]),
    ),
    { level: 1 },
  );
const many = (count, pathOf) =>
  Array.from({ length: count }, (_, index) => [pathOf(index), `${index}`]);
const runtime = readdirSync(new URL('../../../labs/python/runtime/quorate', import.meta.url))
  .filter((name) => name.endsWith('.py'))
  .map((name) => [`quorate/${name}`, 'import quorate']);

/** What a student uploads, and the grade that it deserves. */
const UPLOADS = [
  ['10', { 'abd.py': RIGHT }],
  ['0', { 'abd.py': 'wrong' }],
  ['10', { 'abd.py': RIGHT, 'run.js': 'start()', 'report.pdf': '%PDF' }],
  ['10', { '.mine.py': RIGHT, 'util.py': 'pass' }],
  ['10', { 'abd.ts': course.items[0].lab.lab.starter, 'final.py': RIGHT }],
  [
    '10',
    {
      'work.json': submissionText(course, 'A', { 'lab/abd': { code: RIGHT } }),
      'run.js': 'start()',
    },
  ],
  ['10', { 'project.zip': zip([...runtime, ['quorate/mine.py', RIGHT]]) }],
  [
    '10',
    {
      'project.zip': zip([
        ['abd.py', RIGHT],
        ...many(2_100, (index) => `node_modules/${index}.js`),
      ]),
    },
  ],
  ['0', { 'project.zip': zip([['Student_100_assignsubmission_file/a_100_1_abd.py', 'wrong']]) }],
  ['', { 'project.zip': zip(many(2_100, (index) => `${index}.js`)) }],
  ['', { 'project.zip': 'PK' }],
  ['', { 'abd.py': RIGHT, 'abd (1).py': `${RIGHT}?` }],
  ['', {}],
  ['', { 'abd.py': Buffer.from(RIGHT, 'utf16le') }],
  [
    '',
    {
      'work.json': submissionText(course, 'A', {}),
      'abd.py': Buffer.from(`# é\n${RIGHT}`, 'latin1'),
    },
  ],
  ['10', { 'abd.py': RIGHT, 'report.pdf': Uint8Array.of(0xff, 0) }],
];
const NAMES = [
  'Student A',
  '. Learner',
  'İlk Öğrenci',
  'Студент Б',
  'ΦΟΙΤΗΤΗΣ Α',
  '学生 甲',
  'طالب أ',
  'छात्र क',
  "D'Élève-ß",
];
const LANGUAGES = [
  [
    'Identifier,Full name,Email,Status,Grade,Maximum grade,Grade can be changed',
    'Participant ',
    'Yes',
    'No',
    'Draft (not submitted)',
  ],
  [
    'ID,Name,E-Mail,Status,Bewertung,Bestwertung,Änderbar',
    'Teilnehmer/in',
    'Ja',
    'Nein',
    'Abgegeben - 3 Tage später',
  ],
  [
    'Идентификатор,Имя,Почта,Статус,Оценка,Максимум,Изменяема',
    'Участник',
    'Да',
    'Нет',
    'Черновик (не отправлено)',
  ],
  ['標識,全名,電郵,狀態,成績,最高成績,可更改', '參與者', '是', '否', '草稿（尚未繳交）'],
];

const moodle = ([header, alias, yes]) => ({
  pathOf: (name, id) => `${name}_${id}_assignsubmission_file/`,
  rowsOf: (names) => [
    header.split(','),
    ...names.map((name, index) => [alias + (100 + index), name, '', 'ok', '', '10,00', yes]),
  ],
});
const canvas = {
  pathOf: (name, id, index) =>
    `${name.replace(/[^\p{L}\p{M}]/gu, '').toLowerCase()}_${id}_${id}${index}_`,
  rowsOf: (names) => [
    ['Student', 'ID', 'Week 1 (5)'],
    ['Points Possible', '', '10'],
    ...names.map((name, index) => [name, 100 + index, '']),
  ],
};

const entriesOf = ({ pathOf }, students) =>
  students.flatMap(([name, [, files]], at) =>
    Object.entries(files).map(([file, data], index) => [
      pathOf(name, 100 + at, index) + file,
      data,
    ]),
  );

const mark = (entries, isZipped = true) =>
  markClass(
    course,
    (isZipped ? [['all.zip', zip(entries)]] : entries).map(
      ([name, data]) => new File([data], name),
    ),
    undefined,
    async (lab, { source }) => ({
      ...startingGrade(lab),
      outcome: source.endsWith('right') ? 'passed' : 'failed',
    }),
  );

const fill = (rows, marks) => {
  const sheet = parseGradeSheet(Papa.unparse(rows));
  const { notes, students } = fillSheet(sheet, sheet.columns[0], marks);
  return {
    grades: [...students.values()].map(({ grade = '' }) => grade),
    kinds: notes.map(({ kind }) => kind),
  };
};

it('grades each student by their own files in any script, and accounts for every file', () =>
  fc.assert(
    fc.asyncProperty(
      fc.constantFrom(canvas, ...LANGUAGES.map(moodle)),
      fc.array(fc.tuple(fc.constantFrom(...NAMES), fc.nat(UPLOADS.length - 1)), {
        minLength: 1,
        maxLength: 6,
      }),
      fc.boolean(),
      async (platform, drawn, isZipped) => {
        const students = drawn.map(([name, index]) => [name, UPLOADS[index]]);
        const entries = entriesOf(platform, students);
        // A zip file on its own is taken for the download.
        const marks = await mark(
          entries,
          isZipped || (platform === canvas && entries.length === 1),
        );
        const { grades, kinds } = fill(platform.rowsOf(students.map(([name]) => name)), marks);
        expect(grades).toEqual(students.map(([, [grade]]) => grade));
        expect(kinds).toHaveLength(grades.filter((grade) => grade === '').length);
        const table = markRows(course, marks).join();
        for (const [path] of entries) expect(table).toContain(path);
      },
    ),
    { numRuns: 60 },
  ));

const names = NAMES.slice(0, 3);
const markNames = (folders, uploadOf = () => UPLOADS[0]) =>
  mark(
    entriesOf(
      moodle(LANGUAGES[0]),
      folders.map((name, index) => [name, uploadOf(index)]),
    ),
  );

it.each(LANGUAGES)('notes locked, draft and late rows under %s', async (...language) => {
  const rows = moodle(language).rowsOf(names);
  [, , , rows[1][6], rows[2][3]] = language;
  expect(fill(rows, await markNames(names))).toEqual({
    grades: ['', '10', '10'],
    kinds: ['Locked', 'Draft or late'],
  });
});

it('notes an extension only if it was missed', async () => {
  const rows = moodle(LANGUAGES[0]).rowsOf(names);
  const extension = 'Extension granted until: Monday, 5 January 2026, 12:00 AM';
  rows[1][3] = `Submitted for grading - ${extension}`;
  rows[2][3] = '提出済み - 延長: 2026年 01月 5日(月曜日) 00:00';
  expect(fill(rows, await markNames(names)).kinds).toEqual([]);
  rows[3][3] = `Submitted for grading - 2 hours late - ${extension}`;
  expect(fill(rows, await markNames(names)).kinds).toEqual(['Draft or late']);
});

it('matches an anonymous folder whose alias has lost its punctuation', async () => {
  const marks = await markNames(names.map(() => 'Teilnehmerin'));
  expect(fill(moodle(LANGUAGES[1]).rowsOf(names), marks).grades).toEqual(['10', '10', '10']);
});

it('grades equal work that was saved twice', async () => {
  const text = submissionText(course, 'A', { 'lab/abd': { code: RIGHT } });
  const files = { 'a.json': text, 'a (1).json': text.replace('T10:', 'T11:') };
  const marks = await markNames(names, () => ['', files]);
  expect(fill(moodle(LANGUAGES[0]).rowsOf(names), marks)).toEqual({
    grades: ['10', '10', '10'],
    kinds: [],
  });
});

it('refuses a sheet whose word for a locked grade is unknown', () => {
  const rows = moodle(LANGUAGES[3].with(2, 'დიახ')).rowsOf(names);
  rows[1][6] = 'არა';
  expect(() => parseGradeSheet(Papa.unparse(rows))).toThrow(/grade is locked/);
});

it.each(['Группа', 'ჯგუფი'])('refuses a sheet with groups under %s', async (heading) => {
  const rows = moodle(LANGUAGES[2])
    .rowsOf(names)
    .map((row, index) => row.toSpliced(4, 0, `${heading} ${index || ''}`));
  const marks = await markNames([`${heading} 2`, `${heading} 1`]);
  expect(() => fill(rows, marks)).toThrow(/group submissions/);
});

it('tells different names apart in every script', () => {
  const all = [...NAMES, 'Студент А', '学生 乙'];
  for (const name of all) expect(all.filter((other) => canBeSameName(name, other))).toEqual([name]);
});

it('flags one student number in two accounts, but not a placeholder', async () => {
  const ids = ['s17', 'S17 ', 'none', 'none'];
  const { students } = await markNames([...'ABCD'], (index) => [
    '',
    { 'a.json': submissionText(course, 'A', {}, ids[index]) },
  ]);
  expect(students.map(({ notes }) => notes.join().includes('same student number'))).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

import fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import Papa from 'papaparse';
import { describe, expect, it } from 'vitest';
import { startingGrade } from '../../../labs/grading/grade.ts';
import { parseCourse } from '../../course-text.ts';
import { loadCourse } from '../../load-course.ts';
import { submissionText } from '../../testing/homework.ts';
import { markClass } from '../marking.ts';
import { createFeedbackZip } from './feedback-zip.ts';
import { fillSheet } from './fill-sheet.ts';
import { chooseColumn, parseGradeSheet } from './grade-sheet.ts';
import { platformIdOf, submittersOf } from './submitter.ts';

const course = await loadCourse(parseCourse('# Assignment: Week 1\n- labs/abd\n- labs/unique-ids'));

const gradeByWord = async (lab, { source }) => ({
  ...startingGrade(lab),
  outcome: { right: 'passed', slow: 'not graded' }[source.split(' ')[0]] ?? 'failed',
});

const mark = (files, assignment = course) => {
  const zip = zipSync(
    Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])),
  );
  const download = { name: 'cs_101_2026_week.zip', size: zip.length, arrayBuffer: async () => zip };
  return markClass(assignment, [download], undefined, gradeByWord);
};

const fill = (text, marks, column?, replaceGrades?) => {
  const sheet = parseGradeSheet(text);
  const filled = fillSheet(sheet, chooseColumn(sheet, course.title, column), marks, replaceGrades);
  return { ...filled, rows: Papa.parse(filled.csv, { skipEmptyLines: true }).data };
};

const folder = (letter, id) => `Student ${letter}_${id}_assignsubmission_file`;

it.each([
  [['Student A_7_assignsubmission_file/a.json'], ['Moodle 7']],
  [['w.zip/Student A_7_assignsubmission_file_/x_1_2_a.py'], ['Moodle 7']],
  [['class\\Participant_7_assignsubmission_file_a.json'], ['Moodle 7']],
  [['w.zip/astudent_LATE_7_90_my.zip/bstudent_8_91_a.py'], ['Canvas 7']],
  [
    ['学生_7_90_lab_1_2_b.py', 'a_b_8_91_c.py'],
    ['Canvas 7', 'Canvas 8'],
  ],
  [['cs_101_2026_a.zip/a.json'], ['']],
  [
    ['hw_1_2_a.json', 'hw_1_2_b.json', 'a_2026_10_x.json', 'b_2026_10_x.json'],
    ['', '', '', ''],
  ],
])('reads the students of %j', (paths, ids) => {
  expect(submittersOf(paths).map((each) => platformIdOf(each ?? undefined))).toEqual(ids);
});

const handIn = submissionText(course, '=A1', { 'lab/abd': { code: 'right 1' } });
const fromMoodle = await mark({
  [`${folder('Ä', 1)}/work.json`]: handIn,
  [`${folder('Ä', 1)}/unique_ids (2).py`]: 'right 2',
  [`${folder('Ä', 1)}/quorate/__init__.py`]: '',
  [`${folder('B', 2)}/work.json`]: handIn,
  [`${folder('C', 3)}/abd.py`]: 'right 3',
  [`${folder('C', 3)}/abd.ts`]: 'wrong 3',
  [`${folder('D', 4)}/solution.py`]: 'right 4',
  [`${folder('E', 5)}/abd.py`]: 'slow',
  [`${folder('X', 6)}/abd.py`]: 'right 6',
  'loose.json': submissionText(course, 'Student G', {}),
});

describe('Moodle', () => {
  const marks = fromMoodle;
  const rows = [
    'Identifier,Full name,ID number,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade),Feedback comments'.split(
      ',',
    ),
    ...[...'ÄBCDEFG'].map((letter, index) => [
      `Participant ${index + 1}`,
      `Student ${letter}`,
      `00${index}`,
      'Submitted',
      '',
      '15.00',
      'Yes',
      '-',
      'a, "b";\nc',
    ]),
  ];
  const clean = fill(Papa.unparse(rows), marks);

  it('changes only the grades of students with one certain mark, and names the others', () => {
    expect(clean.rows).toEqual(
      rows.map((row, index) => row.with(4, ['Grade', '15', '7.5'][index] ?? '')),
    );
    expect(clean.notes.map(({ kind, text }) => `${kind} ${text.slice(8, 9)}`)).toEqual([
      'Present twice C',
      'Not marked D',
      'Not marked E',
      'Unmatched F',
      'Missing G',
      'Unmatched G',
    ]);
  });

  it('gives the same file however a spreadsheet has saved the sheet', () => {
    const options = fc.record({
      delimiter: fc.constantFrom(',', ';', '\t'),
      newline: fc.constantFrom('\n', '\r\n', '\r'),
      quotes: fc.boolean(),
    });
    fc.assert(
      fc.property(options, fc.constantFrom('', '\ufeff'), fc.nat(2), (config, start, blanks) => {
        const text = start + Papa.unparse([...rows, ...Array(blanks).fill(['', ''])], config);
        expect(fill(text, marks).csv).toBe(clean.csv);
      }),
      { seed: 1 },
    );
  });

  it('loses no row if the line ends are mixed', () => {
    const ends = fc.array(fc.constantFrom('\n', '\r\n', '\r'), { minLength: rows.length });
    fc.assert(
      fc.property(ends, (each) => {
        const text = rows.map((row, index) => Papa.unparse([row]) + each[index]).join('');
        expect(fill(text, marks)).toEqual(clean);
      }),
      { seed: 1 },
    );
  });

  it.each(['Week 1\n', 'Grades;;;;;\n\nExported: Friday, 8 January 2027, 12:56 PM\n', 'sep=;\n'])(
    'drops the title %j',
    (title) => expect(fill(title + Papa.unparse(rows, { delimiter: ';' }), marks)).toEqual(clean),
  );

  it('finds semicolons among more commas', () => {
    const text = rows.map((row) => row.with(8, ', and'.repeat(row === rows[0] ? 0 : 30)).join(';'));
    expect(fill(text.join('\n'), marks).rows[1][4]).toBe('15');
  });

  it.each([
    ['15.00', '15,00'],
    ['Ä', '?'],
    ['Ä', 'Ã„'],
    ['Participant ', 'Teilnehmer/in'],
    [/Grade|Identifier|Maximum grade|Full name/g, 'Spalte'],
  ])('finds the same grades with %s as %s', (from, to) => {
    const text = Papa.unparse(rows.map((row) => row.map((cell) => cell.replaceAll(from, to))));
    expect(
      fill(text, marks)
        .rows.slice(1, 4)
        .map((row) => row[4]),
    ).toEqual(['15', '7.5', '']);
  });

  it.each([
    ['a,b\n1,2', /not a grade sheet/],
    [Papa.unparse(rows).replace('Maximum grade', 'Scale'), /grade type to Point/],
    [Papa.unparse(rows).replace('ID number', 'Group'), /group submissions/],
    [Papa.unparse(rows).slice(0, -1), /Row 8/],
  ])('refuses an unusable sheet %#', (text, reason) => {
    expect(() => fill(text, marks)).toThrow(reason);
  });

  it('packs feedback in each participant’s folder, without the notes on copying', () => {
    const files = unzipSync(createFeedbackZip(course, marks, 'https://example.org/'));
    const page = strFromU8(files[`${folder('B', 2)}_/feedback.html`]);
    expect(Object.keys(files).map((path) => path.split('_')[1])).toEqual(['1', '2', '5', '6']);
    expect(page).toContain('Student B: 1 of 2 points.');
    expect(marks.students[1].notes.join()).toMatch(
      /same code for “An atomic register” as .*Student Ä/,
    );
    expect(page).not.toContain('Student Ä');
  });
});

describe('a grade that differs from its mark', () => {
  const ENGLISH = 'Last modified (submission),Last modified (grade)';
  const fillB = (former, dates, heading = ENGLISH, replaceGrades = false) =>
    fill(
      `Identifier,Full name,Grade,Maximum grade,${heading}\n${Papa.unparse([['Participant 2', 'Student B', former, '100', ...dates]])}`,
      fromMoodle,
      undefined,
      replaceGrades,
    );

  it.each(['70.00', '20,5', '0.00'])('stays at %s without feedback, unless asked', (former) => {
    const kept = fillB(former, ['-', '-']);
    expect(kept.rows[1][2]).toBe(former);
    expect(kept.notes[0]).toEqual({
      kind: 'Kept',
      text: expect.stringMatching(`Student B .* still has ${former}, .* gives 50`),
    });
    expect(
      Object.keys(unzipSync(createFeedbackZip(course, fromMoodle, '', kept))).join(),
    ).not.toContain('Student B');
    expect(fillB(former, ['-', '-'], ENGLISH, true).rows[1][2]).toBe('50');
  });

  it.each([
    ['Submitted for grading - Graded - resubmitted', 'Handed in again'],
    [
      'Submitted for grading - 2 hours late - Graded - follow up submission received',
      'Handed in again',
    ],
    ['Zur Bewertung abgegeben - Bewertet - Folgeabgabe empfangen', 'Handed in again'],
    ['Submitted for grading - 2 hours late - Graded', 'Kept'],
    ['Submitted for grading - Graded - Extension granted until: 8 January 2027', 'Kept'],
  ])('stays with the status "%s"', (status, kind) => {
    const { notes, rows } = fillB('70', [status], 'Status');
    expect([rows[1][2], notes[0]]).toEqual([
      '70',
      { kind, text: expect.stringMatching(/still has 70, although marking gives 50/) },
    ]);
  });

  it('is not entered for an answer to a question that has changed since', () => {
    const students = fromMoodle.students.map((each) => ({
      ...each,
      marks: [{ status: 'changed', score: 0 }],
    }));
    const sheet = 'Identifier,Full name,Grade,Maximum grade\nParticipant 2,Student B,,100';
    const { notes, rows } = fill(sheet, { ...fromMoodle, students });
    expect([rows[1][2], notes[0].kind]).toEqual(['', 'Changed']);
  });

  it('is replaced for the chosen student only', () => {
    expect(fillB('70', ['-', '-'], ENGLISH, ['Moodle 2']).rows[1][2]).toBe('50');
    expect(fillB('70', ['-', '-'], ENGLISH, ['Moodle 1']).rows[1][2]).toBe('70');
  });
});

const fromCanvas = await mark({
  'astudent_LATE_11_901_abd.py': 'right 1',
  'bstudent_12_902_abd-1.py': 'right 2',
});

describe('Canvas', () => {
  const marks = fromCanvas;
  const text = `Student,ID,SIS Login ID,Section,Week 1 (5),Quiz (6),Current Score
,,,,Manual Posting,,
    Points Possible,,,,10.00,"1,000.00",(read only)
"A, Student",11,a,One,3.00,,30.00
"B, Student",12,b,One,EX,,
`;

  it('fills in the assignment’s column, and keeps an excused student', () => {
    expect(fill(text, marks).notes.map(({ kind }) => kind)).toEqual(['Kept', 'Locked']);
    const { csv, notes } = fill(text, marks, undefined, true);
    expect(csv).toContain('"A, Student",11,a,One,5,,30.00\r\n"B, Student",12,b,One,EX,,\r\n');
    expect(notes.map(({ kind }) => kind)).toEqual(['Replaced', 'Locked']);
    expect(marks.students[0].notes).toEqual(['Submitted late.']);
  });

  it('asks for the column unless its title is the assignment’s', () => {
    expect(() => fill(text.replace('Week', 'Lab'), marks)).toThrow(/Choose one of.*Lab 1.*Quiz/);
    expect(fill(text, marks, 'quiz').rows[3][5]).toBe('500');
  });

  it('names feedback after the user and the attachment', () => {
    expect(Object.keys(unzipSync(createFeedbackZip(course, marks, '')))).toEqual([
      'astudent_LATE_11_901_feedback.txt',
      'bstudent_12_902_feedback.txt',
    ]);
  });
});

it('takes any program for the only lab, and flags copies but not starters', async () => {
  const single = await loadCourse(parseCourse('# Assignment: One\n- labs/abd'));
  const { starter } = single.items[0].lab.lab;
  const { rejected, students } = await mark(
    {
      'a.ts': starter,
      'b.ts': starter,
      'c.py': 'right x',
      'd.py': 'right  x # mine\r\n',
      'paxos.py': 'right',
    },
    single,
  );
  expect(students.map(({ notes, points }) => `${points} ${notes.length}`)).toEqual([
    '0 0',
    '0 0',
    '1 1',
    '1 1',
  ]);
  expect(rejected).toMatchObject([{ reason: expect.stringContaining('another lab') }]);
});

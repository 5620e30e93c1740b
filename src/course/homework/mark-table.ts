import type { QuestionScore } from '../items/item.ts';
import type { LoadedCourse } from '../load-course.ts';
import { formatPoints } from '../progress.ts';
import { markedItems } from './marked-items.ts';
import type { ClassMarks } from './marking.ts';
import { platformIdOf } from './platform/submitter.ts';

/** The limit of any homework that runs in the student's browser. */
export const NOT_SECRET =
  'Answers computed in a browser are not secret. A student can find them in the link, try the work in another browser first, or edit the file. Use this for practice and low-stakes homework.';

/** A column of the mark table. */
export interface QuestionColumn {
  readonly label: string;
  readonly text: string;
  /** The mean score of the class, from 0 to 1. */
  readonly mean: number;
}

/** Lists the questions of a course as Q1, Q2 and so on. */
export const questionColumns = (
  course: LoadedCourse,
  { students }: ClassMarks,
): readonly QuestionColumn[] =>
  markedItems(course)
    .flatMap(({ title, questions }) =>
      questions.map((question) => (question === title ? title : `${title} · ${question}`)),
    )
    .map((text, index) => ({
      label: `Q${index + 1}`,
      text,
      mean:
        students.reduce((sum, { marks }) => sum + (marks[index]?.score ?? 0), 0) /
        (students.length || 1),
    }));

/** Says which scores are taken from the students' files, or returns null if every mark is computed. */
export const describeTrustedScores = (course: LoadedCourse): string | null => {
  const labels = markedItems(course)
    .flatMap(({ kind, questions }) => questions.map(() => kind))
    .flatMap((kind, index) => (kind === 'check' ? `Q${index + 1}` : []));
  return labels.length === 0
    ? null
    : `Quiz scores (${labels.join(', ')}) come from the students’ files, which do not contain the answers. They cannot be checked.`;
};

/** Formats a score. An unanswered or ungraded question is blank. */
export const formatMark = ({ status, score }: QuestionScore): string =>
  status === 'missing' || status === 'ungraded' ? '' : formatPoints(score);

const EXPLANATIONS: Readonly<Partial<Record<QuestionScore['status'], string>>> = {
  missing: 'Not answered.',
  late: 'Answered after the outcome was shown.',
  changed: 'The question has changed since it was answered.',
  invalid: 'Uses a move that is not allowed.',
  ungraded: 'Could not be graded.',
};

/** Says why a question has its mark. A lab's response is already an explanation. */
export const explainMark = ({ publicScore, response, score, status }: QuestionScore): string => {
  const verdict = score >= 1 ? 'Correct' : score > 0 ? 'Partly correct' : 'Not correct';
  const start =
    EXPLANATIONS[status] ?? (publicScore === undefined ? verdict + (response ? ':' : '.') : '');
  return `${start} ${response}`.trim();
};

const shorten = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most)}…` : text;

/** A spreadsheet's cell holds 32,767 characters. */
const lostPoints = (marks: readonly QuestionScore[]): string =>
  shorten(
    marks
      .flatMap((mark, index) =>
        mark.score >= 1 ? [] : `Q${index + 1}: ${shorten(explainMark(mark), 1_500)}`,
      )
      .join(' | ')
      .replace(/[\s\p{Cc}]+/gu, ' '),
    30_000,
  );

/** Returns the rows of the CSV file: a header, each student, then each file that was not marked. */
export const markRows = (
  course: LoadedCourse,
  result: ClassMarks,
): readonly (readonly string[])[] => {
  const questions = questionColumns(course, result).map(({ label, text }) => `${label} ${text}`);
  const hasPlatform = result.students.some(({ submitter }) => submitter);
  const platformCell = (text: string): readonly string[] => (hasPlatform ? [text] : []);
  return [
    [
      'Name',
      'Student ID',
      'Points',
      'Out of',
      ...questions,
      'Saved at',
      'File',
      'Notes',
      'Why points were lost',
      ...platformCell('Platform ID'),
    ],
    ...result.students.map(
      ({ name, studentId, points, marks, savedAt, file, notes, submitter }) => [
        name,
        studentId,
        formatPoints(points),
        String(questions.length),
        ...marks.map(formatMark),
        savedAt,
        file,
        notes.join(' '),
        lostPoints(marks),
        ...platformCell(platformIdOf(submitter)),
      ],
    ),
    ...[
      ...result.rejected,
      ...result.duplicates.map(({ file, original }) => ({
        file,
        reason: `It is a copy of ${original}.`,
      })),
      ...result.skipped,
    ].map(({ file, reason }) => [
      '',
      '',
      '',
      '',
      ...questions.map(() => ''),
      '',
      file,
      `Not marked. ${reason}`,
      '',
      ...platformCell(''),
    ]),
  ];
};

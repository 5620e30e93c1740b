import Papa from 'papaparse';
import { quoted } from '../../../scenario/wording.ts';
import { CourseError } from '../../course.ts';
import {
  FOR_GROUPS,
  GROUP_HEADING,
  isResubmitted,
  readLocks,
  readUnusualStatus,
} from './moodle-columns.ts';
import type { Platform } from './submitter.ts';

type Row = readonly string[];

/** A student's row of a grade sheet. */
export interface SheetStudent {
  readonly row: number;
  readonly id: string;
  readonly name: string;
  /** The name of the student's folder if marking is anonymous, such as `Participant`. */
  readonly alias: string;
  readonly isLocked: boolean;
  /** Moodle's status, if the work is a draft or late. */
  readonly status?: string;
  /** Whether Moodle's status shows that the work is newer than its grade. */
  readonly isResubmitted?: boolean;
}

/** An assignment's column of a grade sheet. */
export interface GradeColumn {
  readonly index: number;
  readonly title: string;
  /** The grade for full marks, or NaN. */
  readonly maximum: number;
}

/** Moodle's grading worksheet, or Canvas's exported gradebook. */
export interface GradeSheet {
  readonly platform: Platform;
  readonly rows: readonly Row[];
  /** The separator with which the platform will read it. */
  readonly delimiter: string;
  readonly students: readonly SheetStudent[];
  readonly columns: readonly GradeColumn[];
}

const fold = (text = ''): string => text.normalize().trim().replace(/\s+/g, ' ').toLowerCase();

/** Reads a grade with a decimal point or comma, or returns NaN. Canvas's two decimals can follow grouped thousands. */
export const parseGrade = (cell = ''): number => {
  const text = cell.trim().replace(/[\s.,](?=\d{3}[.,]\d+$)/, '');
  return /^\d+([.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : Number.NaN;
};

const columnNamed = ([header = []]: readonly Row[], title: string): number =>
  header.findIndex((cell) => fold(cell) === title);

const readCanvas = (rows: readonly Row[], delimiter: string): GradeSheet | null => {
  const idColumn = columnNamed(rows, 'id');
  if (idColumn < 1 || !['student', 'lastname'].includes(fold(rows[0]?.[0]))) return null;
  const possible = rows.find(([first]) => fold(first) === 'points possible');
  const students = rows.flatMap((cells, row) => {
    const [id, name] = [fold(cells[idColumn]), cells.slice(0, idColumn).join(', ')];
    return row === 0 || id === '' ? [] : { row, id, name, alias: '', isLocked: false };
  });
  const columns = (rows[0] ?? []).flatMap((title, index) =>
    /\(\d+\)\s*$/.test(title) ? { index, title, maximum: parseGrade(possible?.[index]) } : [],
  );
  // Semicolons go with the decimal commas of the other columns.
  return { platform: 'Canvas', rows, delimiter: delimiter === ';' ? ';' : ',', students, columns };
};

/** In any language, Moodle's maximum is the same number in every row, and follows the grade. */
const findMaximum = (body: readonly Row[]): number => {
  const found = (body[0] ?? []).flatMap((cell, index) =>
    index > 2 &&
    body.every(
      (row) =>
        parseGrade(row[index]) === parseGrade(cell) &&
        (row[index - 1] === '' || parseGrade(row[index - 1]) >= 0),
    )
      ? index
      : [],
  );
  return found.length === 1 ? (found[0] ?? -1) : -1;
};

const readMoodle = (rows: readonly Row[]): GradeSheet | null => {
  const named = (title: string): number => columnNamed(rows, title);
  const idColumn = Math.max(0, named('identifier'));
  const participants = rows.flatMap((cells, row) => {
    const [, alias = '', id] = /^([^\d,;\t]+)(\d+)$/.exec(cells[idColumn]?.trim() ?? '') ?? [];
    return id === undefined ? [] : { row, id, alias, cells };
  });
  if (participants.length === 0) return null;
  if (rows[0]?.some((cell) => GROUP_HEADING.test(fold(cell)))) throw new CourseError(FOR_GROUPS);
  const body = participants.map(({ cells }) => cells);
  const maxColumn = named('grade') < 0 ? findMaximum(body) : named('maximum grade');
  if (maxColumn < 0)
    throw new CourseError(
      'The sheet needs the columns "Grade" and "Maximum grade". Set the assignment’s grade type to Point, and download its grading worksheet again.',
    );
  const index = named('grade') < 0 ? maxColumn - 1 : named('grade');
  const column = {
    index,
    title: rows[0]?.[index] ?? '',
    maximum: parseGrade(body[0]?.[maxColumn]),
  };
  const statusColumn = named('status') < 0 ? index - 1 : named('status');
  const nameColumn =
    statusColumn === 1 && named('full name') < 0 ? idColumn : Math.max(1, named('full name'));
  const lockColumn = named('grade can be changed');
  // A marking workflow adds a column after the maximum.
  const locks = readLocks(body, lockColumn < 0 ? [maxColumn + 1, maxColumn + 2] : [lockColumn]);
  const students = participants.map(({ cells, ...student }, at) => ({
    ...student,
    name: cells[nameColumn] ?? '',
    isLocked: locks[at] ?? false,
    status: readUnusualStatus(cells, statusColumn),
    isResubmitted: isResubmitted(cells, statusColumn),
  }));
  return { platform: 'Moodle', rows, delimiter: ',', students, columns: [column] };
};

/** A grade sheet has at least an ID, a name or status, a grade and a maximum. */
const MIN_COLUMNS = 4;
const MAX_TITLE_LINES = 20;

/** Drops the titles that someone has typed above the headings. No platform could import them. */
const dropTitles = (text: string): string => {
  const lines = text.split('\n');
  const isHeading = (line: string): boolean =>
    (Papa.parse<string[]>(line).data[0] ?? []).filter((cell) => /\p{L}/u.test(cell)).length >=
    MIN_COLUMNS;
  return lines.slice(Math.max(0, lines.slice(0, MAX_TITLE_LINES).findIndex(isHeading))).join('\n');
};

/** Reads a grade sheet, also after a spreadsheet has saved it. Throws a `CourseError` for any other text. */
export const parseGradeSheet = (raw: string): GradeSheet => {
  const text = dropTitles(raw.replace(/\r\n?/g, '\n').replace(/^\ufeff/, ''));
  // Only the heading shows the delimiter, because dates, grades and comments can have more commas.
  const { delimiter } = Papa.parse(text.trim().replace(/\n.*/s, '')).meta;
  const {
    data: rows,
    errors: [error],
  } = Papa.parse<string[]>(text, { delimiter, newline: '\n', skipEmptyLines: 'greedy' });
  const sheet = readCanvas(rows, delimiter) ?? readMoodle(rows);
  if (sheet === null)
    throw new CourseError(
      'This is not a grade sheet. In Moodle, use the assignment’s "Download grading worksheet". In Canvas, export the gradebook.',
    );
  if (error !== undefined)
    throw new CourseError(
      `Row ${(error.row ?? 0) + 1} of the grade sheet has an unmatched quotation mark. Download it again.`,
    );
  return sheet;
};

/**
 * Returns the column that the lecturer names, by title or by Canvas's ID. By default it is the only one, or the one
 * with the assignment's title. Throws a `CourseError` unless exactly one fits.
 */
export const chooseColumn = (
  { columns }: GradeSheet,
  courseTitle: string,
  name?: string,
): GradeColumn => {
  const wanted = name ?? courseTitle;
  const fits = ({ title }: GradeColumn): boolean =>
    (/^(.*)\((\d+)\)\s*$/.exec(title) ?? [title]).some((each) => fold(each) === fold(wanted));
  const [column, other] =
    name === undefined && columns.length === 1 ? columns : columns.filter(fits);
  if (columns.length === 0)
    throw new CourseError(
      'The gradebook has no assignment. Publish it, and export the gradebook again.',
    );
  if (column === undefined || other !== undefined)
    throw new CourseError(
      `The sheet has ${other ? 'several columns' : 'no column'} named ${quoted(wanted)}. Choose one of ${columns.map(({ title }) => quoted(title)).join(', ')}.`,
    );
  if (column.maximum > 0) return column;
  throw new CourseError(
    `The sheet gives no maximum grade for ${quoted(column.title)}. Set its points, and download the sheet again.`,
  );
};

/** Formats the sheet with new grades, by row. Every other cell keeps its text. */
export const formatGradeSheet = (
  { delimiter, rows }: GradeSheet,
  column: GradeColumn,
  grades: ReadonlyMap<number, string>,
): string => {
  const filled = rows.map((cells, row) =>
    Array.from(
      // A spreadsheet can drop the empty cells that end a row.
      { length: Math.max(cells.length, rows[0]?.length ?? 0) },
      (_, index) => (index === column.index ? grades.get(row) : undefined) ?? cells[index] ?? '',
    ),
  );
  return `\ufeff${Papa.unparse(filled, { delimiter })}\r\n`;
};

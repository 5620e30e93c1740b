/* Moodle translates a worksheet's headings and values, but keeps the order of its columns. */
import { quoted } from '../../../scenario/wording.ts';
import { CourseError } from '../../course.ts';

type Row = readonly string[];

const YES =
  /^(yes|ja|já|oui|s[iíì]|sim|tak|[aá]no|da|igen|evet|kyllä|jah|jā|taip|bai|ya|có|да|так|ναι|כן|نعم|بله|हाँ|ใช่|是|はい|예)$/iu;
const NO =
  /^(no|non|nein|nee|nei|nej|n[eēu]|nie|não|nem|hayır|ei|ez|tidak|không|нет?|ні|όχι|לא|لا|خیر|नहीं|ไม่(ใช่)?|否|いいえ|아니[오요])$/iu;

/** The heading of the column that only a worksheet for groups has. */
export const GROUP_HEADING =
  /^(groupe?|gr[uo]e?pp?[aeo]?|skupina|групп?а|ομάδα|グループ|小组|群組)$/iu;

/** The reason why a worksheet for groups is refused. */
export const FOR_GROUPS =
  'This worksheet is for group submissions, whose files do not identify students. Enter each group’s mark in Moodle.';

const cellOf = (row: Row, column: number): string => row[column]?.normalize().trim() ?? '';

/** Returns for each row whether "Grade can be changed", which is one of `columns`, says no. Throws a `CourseError` if that is unclear. */
export const readLocks = (body: readonly Row[], columns: readonly number[]): readonly boolean[] => {
  const candidates = columns.map((column) => body.map((row) => cellOf(row, column)));
  for (const cells of candidates) {
    if (cells.some((cell) => NO.test(cell))) return cells.map((cell) => NO.test(cell));
    if (cells.some((cell) => YES.test(cell)))
      return cells.map((cell) => cell !== '' && !YES.test(cell));
  }
  const words = candidates
    .map((cells) => [...new Set(cells)])
    .find((each) => each.length === 2 && each.every((word) => /^[^\p{Nd}-]{1,12}$/u.test(word)));
  if (words === undefined) return [];
  throw new CourseError(
    `It is unclear whether ${words.map((word) => quoted(word)).join(' or ')} means that a grade is locked. Set Moodle’s language to English, and download the worksheet again.`,
  );
};

/** Returns a row's status if it is a draft, which has a remark in brackets, or has a delay after a dash. */
export const readUnusualStatus = (row: Row, column: number): string => {
  const status = cellOf(row, column);
  // An extension ends on a date with a year. If it is missed, Moodle adds a delay too.
  const remarks = status.split(' - ').filter((part) => !/\p{Nd}{4}/u.test(part));
  return /[(（].+[)）]| - .*\p{N}|\blate$/u.test(remarks.join(' - ')) ? status : '';
};

/**
 * Returns whether a row's status says that the student has handed in since the grade, as "Submitted - Graded - resubmitted"
 * does. In any language, the only other remarks are a delay and an extension, which have numbers.
 */
export const isResubmitted = (row: Row, column: number): boolean =>
  cellOf(row, column)
    .split(/\s\p{Pd}\s/u)
    .filter((part) => !/\p{N}|\blate$/u.test(part)).length > 2;

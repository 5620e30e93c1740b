import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { formatGradeSheet, parseGradeSheet } from '../../course/homework/platform/grade-sheet.ts';
import { canonicalPath, isStream } from './paths.ts';

const namesIn = (zip: Buffer): readonly string[] => {
  const names: string[] = [];
  unzipSync(zip, { filter: ({ name }) => names.push(name) === 0 });
  return names;
};

const hasEntry = (zip: Buffer, wanted: string, text: string): boolean => {
  const entry = unzipSync(zip, { filter: ({ name }) => name === wanted })[wanted];
  return entry !== undefined && strFromU8(entry).includes(text);
};

const matches =
  (pattern: RegExp) =>
  (bytes: Buffer): boolean =>
    pattern.test(bytes.toString());

/** A platform's own sheet, or one that a spreadsheet has saved, is spelt differently. */
const isFilledSheet = (bytes: Buffer): boolean => {
  const sheet = parseGradeSheet(bytes.toString());
  const [column] = sheet.columns;
  return column !== undefined && formatGradeSheet(sheet, column, new Map()) === bytes.toString();
};

/** A bank to which the lecturer has added a question is hers. */
const isQuestionBank = (bytes: Buffer): boolean =>
  bytes
    .toString()
    .split('\n\n')
    .every((part) => /^(\$CATEGORY: .*$|::.* \(\d+\)::\[html\].*\{\n)/.test(part));

/** Recognises each format as the commands write it. A user's file of the same type must not match. */
const RECOGNISERS = {
  table: matches(
    /^\ufeff?Name,Student ID,Points,Out of,(?:"?Q\d.*,)?Saved at,File,Notes(?:,Why points were lost)?(?:,Platform ID)?\r\n/,
  ),
  'grade sheet': isFilledSheet,
  gift: isQuestionBank,
  worksheet: matches(
    /^<!doctype html>\n<html lang="en">\n.*\n<p>Name <span class="blank"><\/span><\/p>\n/s,
  ),
  'feedback page': matches(
    /^<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">\s*<title>/,
  ),
  html: matches(/^<!doctype html>\n.{0,200}"default-src 'none'; script-src .* · Quorate<\/title>/s),
  results: matches(/^\{\n {2}"(?:score|output)":.*\n {2}"test_name_format": "text"\n\}\n$/s),
  // A course file is made to be edited.
  text: () => false,
  scorm: (zip) => hasEntry(zip, 'imsmanifest.xml', '<manifest identifier="quorate-'),
  autograder: (zip) => hasEntry(zip, 'run_autograder', 'quorate.mjs lab check'),
  'feedback zip': (zip) => namesIn(zip).every((name) => /_\/?feedback\.(html|txt)$/.test(name)),
} satisfies Record<string, (bytes: Buffer) => boolean>;

/** A file that a command is about to write. */
export interface Output {
  readonly path: string;
  readonly format: keyof typeof RECOGNISERS;
  /** The new text, if it is known. A file that has it already loses nothing. */
  readonly text?: string;
}

/** Whether an output is a zip file, and so no text. */
export const isZip = ({ format }: Output): boolean =>
  format === 'scorm' || format === 'autograder' || format === 'feedback zip';

/** Whether the file at an output's path was written by the same option, and so can be made again. */
export const isEarlierOutput = ({ format, path }: Output): boolean => {
  if (isStream(path)) return false;
  try {
    return RECOGNISERS[format](readFileSync(canonicalPath(path)));
  } catch {
    // The file is missing, or is no zip file or grade sheet at all.
    return false;
  }
};

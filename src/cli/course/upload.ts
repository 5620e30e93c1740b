import { join } from 'node:path';
import { readInputFile } from '../../course/homework/archives.ts';
import type { ClassMarks } from '../../course/homework/marking.ts';
import { createFeedbackZip, recipientsOf } from '../../course/homework/platform/feedback-zip.ts';
import { fillSheet, isKept, type SheetNote } from '../../course/homework/platform/fill-sheet.ts';
import { chooseColumn, parseGradeSheet } from '../../course/homework/platform/grade-sheet.ts';
import type { LoadedCourse } from '../../course/load-course.ts';
import { formatCount } from '../../kit/presentation/words.ts';
import { InputError } from '../../text/input-error.ts';
import { UsageError } from '../command.ts';
import { writeOutput } from '../output/write-output.ts';
import { inputFile } from './files.ts';

/** Returns the files that `--upload` writes. */
export const uploadOutputs = (folder: string) =>
  [
    { path: join(folder, 'grades.csv'), format: 'grade sheet' },
    { path: join(folder, 'feedback.zip'), format: 'feedback zip' },
  ] as const;

/** Reads `--sheet` and `--column`, so that a mistake is refused before anything is graded. */
export const openSheet = async (path: string, title: string, column: string | undefined) => {
  try {
    const sheet = parseGradeSheet(await readInputFile(inputFile(path)));
    return { sheet, column: chooseColumn(sheet, title, column) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new UsageError(
      `${path}: ${error.message.replace('Choose one of', 'Give --column one of')}`,
    );
  }
};

interface UploadOptions {
  readonly folder: string;
  readonly replaceGrades: boolean;
  readonly site: string;
}

interface UploadReport {
  /** Names the students who have handed in since their grade, and would now get another. */
  readonly opening: readonly string[];
  readonly lines: readonly string[];
  /** Whether every mark has found its student. */
  readonly isComplete: boolean;
}

const HOW_TO_REPLACE =
  'To replace one grade, empty its cell in the sheet and mark again. To replace all that were kept, add --replace-grades.';

/** Writes the files for Moodle or Canvas, and reports on them. */
export const writeUpload = (
  course: LoadedCourse,
  marks: ClassMarks,
  opened: Awaited<ReturnType<typeof openSheet>> | null,
  { folder, replaceGrades, site }: UploadOptions,
): UploadReport => {
  const [{ path: sheetPath }, { path: zipPath }] = uploadOutputs(folder);
  const filled = opened ? fillSheet(opened.sheet, opened.column, marks, replaceGrades) : undefined;
  const identified = recipientsOf(marks);
  const left = marks.students.filter((student) => !identified.includes(student));
  writeOutput(zipPath, createFeedbackZip(course, marks, site, filled));
  const lines = [
    `Wrote ${zipPath} for ${formatCount(recipientsOf(marks, filled).length, 'student')}.`,
    ...left.map(
      ({ file, submitter }) =>
        `${file}: No feedback, because ${submitter ? 'its student is present twice' : 'its name has no ID from Moodle or Canvas'}.`,
    ),
  ];
  if (filled === undefined) return { opening: [], lines, isComplete: left.length === 0 };
  const { csv, notes, summary } = filled;
  writeOutput(sheetPath, csv);
  const resubmitted = notes.filter(({ kind }) => kind === 'Handed in again');
  const others = notes.filter((note) => !resubmitted.includes(note));
  const format = (listed: readonly SheetNote[]): readonly string[] => [
    ...listed.map(({ kind, text }) => `${kind}: ${text}`),
    ...(isKept({ notes: listed }) ? [HOW_TO_REPLACE] : []),
  ];
  return {
    opening: format(resubmitted),
    lines: [...lines, `Wrote ${sheetPath}. ${summary}`, ...format(others)],
    isComplete: !notes.some(({ kind }) => kind === 'Unmatched' || kind === 'Present twice'),
  };
};

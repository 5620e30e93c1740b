import { join } from 'node:path';
import { readInputFile } from '../../course/homework/archives.ts';
import type { ClassMarks } from '../../course/homework/marking.ts';
import { createFeedbackZip, recipientsOf } from '../../course/homework/platform/feedback-zip.ts';
import { fillSheet } from '../../course/homework/platform/fill-sheet.ts';
import { chooseColumn, parseGradeSheet } from '../../course/homework/platform/grade-sheet.ts';
import type { LoadedCourse } from '../../course/load-course.ts';
import { formatCount } from '../../kit/presentation/words.ts';
import { InputError } from '../../text/input-error.ts';
import { UsageError } from '../command.ts';
import { writeOutput } from '../output/write-output.ts';
import { inputFile } from './files.ts';

/** Returns the files that `--upload` writes. */
export const uploadPaths = (folder: string) =>
  [join(folder, 'grades.csv'), join(folder, 'feedback.zip')] as const;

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

/** Writes the files for Moodle or Canvas. Returns a report, and whether every mark has found its student. */
export const writeUpload = (
  course: LoadedCourse,
  marks: ClassMarks,
  opened: Awaited<ReturnType<typeof openSheet>> | null,
  { folder, replaceGrades, site }: UploadOptions,
): { readonly lines: readonly string[]; readonly isComplete: boolean } => {
  const [sheetPath, zipPath] = uploadPaths(folder);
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
  if (filled === undefined) return { lines, isComplete: left.length === 0 };
  const { csv, notes, summary } = filled;
  writeOutput(sheetPath, csv);
  return {
    lines: [
      ...lines,
      `Wrote ${sheetPath}. ${summary}`,
      ...notes.map(({ kind, text }) => `${kind}: ${text}`),
      ...(notes.some(({ kind }) => kind === 'Kept')
        ? ['To replace the grades that were kept, add --replace-grades.']
        : []),
    ],
    isComplete: !notes.some(({ kind }) => kind === 'Unmatched' || kind === 'Present twice'),
  };
};

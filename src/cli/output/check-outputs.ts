import { existsSync, readFileSync, statSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { parseGradeSheet } from '../../course/homework/platform/grade-sheet.ts';
import { detectFileKind } from '../../scenario/files/file-kind.ts';
import { UsageError } from '../command.ts';
import { canonicalPath, identityOf, isStream } from './paths.ts';
import { notWritten } from './write-output.ts';

/** How a page, a question bank, a table of marks and Gradescope's results begin. */
const OUTPUT_START =
  /^\ufeff?(<!doctype html|\$CATEGORY:|"?Name\W+Student ID|\{\s*"(score|output)":)/i;

const isOutputZip = (bytes: Uint8Array): boolean => {
  const names: string[] = [];
  unzipSync(bytes, { filter: ({ name }) => names.push(name) === 0 });
  return (
    names.some((name) => name === 'imsmanifest.xml' || name === 'run_autograder') ||
    names.every((name) => /feedback\.(html|txt)$/.test(name))
  );
};

/** Whether a file has the form of a command's output, and so can be made again. */
export const isEarlierOutput = (path: string): boolean => {
  if (isStream(path)) return false;
  try {
    const bytes = readFileSync(canonicalPath(path));
    if (bytes.toString('latin1', 0, 2) === 'PK') return isOutputZip(bytes);
    const text = bytes.toString();
    return OUTPUT_START.test(text) || parseGradeSheet(text).students.length > 0;
  } catch {
    return false;
  }
};

/** Work cannot always be recognised, so a file is kept unless its content or its name shows that it is output. */
const canReplace = (path: string, newText: string | undefined): boolean => {
  if (isEarlierOutput(path)) return true;
  const text = readFileSync(path, 'utf8');
  if (text.trim() === '' || text === newText) return true;
  return /\.(csv|gift|html)$/i.test(path) && detectFileKind(text) === 'unknown';
};

const objectionTo = (
  path: string,
  used: ReadonlySet<string>,
  newText: string | undefined,
): string | null => {
  const target = canonicalPath(path);
  const found = statSync(target, { throwIfNoEntry: false });
  if (found?.isDirectory() || /[/\\]$/.test(path)) return `${path} is a folder. Name a file.`;
  if (used.has(identityOf(path)))
    return `Writing ${path} would overwrite a file that this command uses. Choose another name.`;
  return found === undefined || canReplace(target, newText)
    ? null
    : `Writing ${path} would overwrite the work in it. Choose another name, or move that file.`;
};

/**
 * Throws a `UsageError` if an output would overwrite an input, another output or somebody's work.
 * @param inputs the command's arguments, which need not be files
 * @param texts the new text of some outputs, by path. A file that has it already loses nothing
 */
export const checkOutputs = (
  outputs: readonly string[],
  inputs: readonly string[],
  texts?: ReadonlyMap<string, string>,
): void => {
  const used = new Set(inputs.filter(existsSync).map(identityOf));
  for (const path of outputs.filter((each) => !isStream(each))) {
    try {
      const objection = objectionTo(path, used, texts?.get(path));
      if (objection !== null) throw new UsageError(objection);
      used.add(identityOf(path));
    } catch (error) {
      throw error instanceof UsageError ? error : notWritten(path, error);
    }
  }
};

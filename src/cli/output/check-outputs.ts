import { existsSync, readFileSync, statSync } from 'node:fs';
import { UsageError } from '../command.ts';
import { isEarlierOutput, isZip, type Output } from './earlier-output.ts';
import { canonicalPath, identityOf, isStream, STANDARD_OUTPUT } from './paths.ts';
import { notWritten } from './write-output.ts';

const canReplace = (output: Output): boolean => {
  if (isEarlierOutput(output)) return true;
  const text = readFileSync(canonicalPath(output.path), 'utf8');
  return text.trim() === '' || text === output.text;
};

const objectionTo = (output: Output, used: ReadonlySet<string>): string | null => {
  const { path } = output;
  const found = statSync(canonicalPath(path), { throwIfNoEntry: false });
  if (found?.isDirectory() || /[/\\]$/.test(path)) return `${path} is a folder. Name a file.`;
  if (used.has(identityOf(path)))
    return `Writing ${path} would overwrite a file that this command uses. Choose another name.`;
  return found === undefined || canReplace(output)
    ? null
    : `Writing ${path} would overwrite a file that is not an earlier output of this option. Choose another name, or move that file.`;
};

/**
 * Throws a `UsageError` if an output would overwrite any file but its own earlier version.
 * @param inputs the command's arguments, which need not be files
 */
export const checkOutputs = (outputs: readonly Output[], inputs: readonly string[]): void => {
  const printed = outputs.filter(({ path }) => path === STANDARD_OUTPUT);
  if (printed.some(isZip)) throw new UsageError('A zip file needs a name. "-" prints only text.');
  if (printed.length > 1)
    throw new UsageError('Only one output can be "-". Name a file for the others.');
  const used = new Set(inputs.filter(existsSync).map(identityOf));
  for (const output of outputs.filter(({ path }) => !isStream(path))) {
    try {
      const objection = objectionTo(output, used);
      if (objection !== null) throw new UsageError(objection);
      used.add(identityOf(output.path));
    } catch (error) {
      throw error instanceof UsageError ? error : notWritten(output.path, error);
    }
  }
};

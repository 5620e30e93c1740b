import { randomUUID } from 'node:crypto';
import {
  accessSync,
  chmodSync,
  constants,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { UsageError } from '../command.ts';
import { canonicalPath, isStream } from './paths.ts';

const replaceFile = (path: string, content: string | Uint8Array): void => {
  const earlier = statSync(path, { throwIfNoEntry: false });
  // Renaming would replace a read-only file.
  if (earlier) accessSync(path, constants.W_OK);
  mkdirSync(dirname(path), { recursive: true });
  const temporary = join(dirname(path), `.quorate-${randomUUID()}`);
  try {
    writeFileSync(temporary, content);
    if (earlier) chmodSync(temporary, earlier.mode);
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
};

/** Returns the error for a file that could not be written. The system's own message can name another path, or none. */
export const notWritten = (path: string, error: unknown): UsageError => {
  const { errno = 0, message } = error as NodeJS.ErrnoException;
  return new UsageError(
    `${path} was not written: ${getSystemErrorMap().get(errno)?.[1] ?? message}.`,
  );
};

/**
 * Writes a file whole or not at all, and creates its folder if necessary. Every command writes through this function.
 * Pass a path that the user chose to `checkOutputs` first.
 * @throws UsageError that names the path
 */
export const writeOutput = (path: string, content: string | Uint8Array): void => {
  try {
    if (isStream(path)) writeFileSync(path, content, { flag: 'a' });
    else replaceFile(canonicalPath(path), content);
  } catch (error) {
    throw notWritten(path, error);
  }
};

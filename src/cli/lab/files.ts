import { statSync } from 'node:fs';
import { UsageError } from '../command.ts';
import { readInput } from '../read-input.ts';

/** No file within the limits on code and labs is larger. */
const MAX_FILE_BYTES = 250_000;

/** Reads a solution, a lab file or private checks. */
export const readText = (path: string): string => {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new UsageError(`There is no file ${path}.`);
  if (stats.isDirectory()) throw new UsageError(`${path} is a folder. Name a file.`);
  if (stats.size > MAX_FILE_BYTES) throw new UsageError(`${path} is larger than 250 kB.`);
  return readInput(path);
};

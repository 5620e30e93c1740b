import { existsSync, readFileSync, statSync } from 'node:fs';
import { decodeText, EncodingError } from '../scenario/files/decode-text.ts';
import { UsageError } from './command.ts';

/** Whether an argument names a file. It may also be a link, which can be too long for a path. */
export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** Reads a user's file. If it is not UTF-8 text, a `UsageError` names it, with an `EncodingError` as its cause. */
export const readInput = (path: string): string => {
  try {
    return decodeText(readFileSync(path));
  } catch (cause) {
    throw cause instanceof EncodingError
      ? new UsageError(`${path}: ${cause.message}`, { cause })
      : cause;
  }
};

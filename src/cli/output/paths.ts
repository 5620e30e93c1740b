import { existsSync, lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';

/** The name that stands for standard output. */
export const STANDARD_OUTPUT = '-';

/** Linux follows no more symbolic links than this. */
const MAX_LINKS = 40;

/** Returns the absolute path that a write would reach, even if the file or its folders do not exist yet. */
export const canonicalPath = (path: string, links = 0): string => {
  if (existsSync(path) || dirname(path) === path) return realpathSync.native(path);
  const folder = canonicalPath(dirname(path), links);
  const joined = join(folder, basename(path));
  if (existsSync(joined)) return realpathSync.native(joined);
  if (links >= MAX_LINKS || !lstatSync(joined, { throwIfNoEntry: false })?.isSymbolicLink())
    return joined;
  const target = readlinkSync(joined);
  return canonicalPath(isAbsolute(target) ? target : folder + sep + target, links + 1);
};

/** Whether a path names a pipe, a device or standard output, which is written in place. */
export const isStream = (path: string): boolean => {
  if (path === STANDARD_OUTPUT || /^\/dev\/(std|fd\/)/.test(path)) return true;
  return existsSync(path) && !statSync(path).isFile() && !statSync(path).isDirectory();
};

/** Returns a text that is equal for all names of one file, including its hard links. */
export const identityOf = (path: string): string => {
  const canonical = isStream(path) ? path : canonicalPath(path);
  const found = statSync(canonical, { bigint: true, throwIfNoEntry: false });
  return found?.ino ? `${found.dev}:${found.ino}` : canonical;
};

/** Whether a path is a folder, or lies below it. */
export const isInside = (path: string, folder: string): boolean =>
  !isStream(path) && join(canonicalPath(path), sep).startsWith(join(canonicalPath(folder), sep));

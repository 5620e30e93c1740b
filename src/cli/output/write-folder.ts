import { createHash } from 'node:crypto';
import { lstatSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../command.ts';
import { canonicalPath, isInside } from './paths.ts';
import { writeOutput } from './write-output.ts';

/** Records the hash of each file that was written. After a failure, a file can have any of several. */
const MANIFEST = '.quorate-build.json';

type Hashes = ReadonlyMap<string, readonly unknown[]>;

/** Returns a short hash of a file's content. */
export const contentHash = (content: string | Uint8Array): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 16);

const readManifest = (folder: string): Hashes => {
  try {
    const entries = Object.entries(JSON.parse(readFileSync(join(folder, MANIFEST), 'utf8')));
    return new Map(entries.map(([path, hashes]) => [path, [hashes].flat()]));
  } catch {
    // Without a usable manifest, every existing file counts as the user's.
    return new Map();
  }
};

const writeManifest = (folder: string, hashes: Hashes): void =>
  writeOutput(join(folder, MANIFEST), JSON.stringify(Object.fromEntries(hashes)));

const hashOnDisk = (path: string): string | null => {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found === undefined) return null;
  return found.isFile() ? contentHash(readFileSync(path)) : 'not a file';
};

/**
 * Writes files into a folder, in order. It replaces or removes only unmodified files that it wrote before.
 * @throws UsageError before writing anything, if another file is in the way
 */
export const writeFolder = (
  name: string,
  files: ReadonlyMap<string, string | Uint8Array>,
): void => {
  const folder = canonicalPath(name);
  const previous = readManifest(folder);
  const hashes = new Map([...files].map(([path, content]) => [path, [contentHash(content)]]));
  const allowed = new Map(previous);
  for (const [path, own] of hashes) {
    const known = [...(previous.get(path) ?? []), ...own];
    if (![null, ...known].includes(hashOnDisk(join(folder, path))))
      throw new UsageError(
        `This would overwrite your file ${join(name, path)}.\nMove it, or choose another folder. Nothing was written.`,
      );
    allowed.set(path, known);
  }
  // Written first, so that the files of a run that fails are not taken for the user's.
  writeManifest(folder, allowed);
  for (const [path, content] of files) writeOutput(join(folder, path), content);
  for (const [path, known] of previous) {
    const file = join(folder, path);
    if (!files.has(path) && isInside(file, folder) && known.includes(hashOnDisk(file)))
      rmSync(file, { force: true });
  }
  writeManifest(folder, hashes);
};

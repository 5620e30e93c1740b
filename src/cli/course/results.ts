import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MarkingResult, ResultStore } from '../../course/homework/jobs.ts';
import { writeOutput } from '../output/write-output.ts';
import { packageRoot } from '../package-info.ts';
import { listFiles } from '../site/freshness.mjs';

/** Returns a hash of JSON data. */
export const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 32);

/** Identifies the grader by its code, because releases can share a version number. */
const graderDigest = (): string => {
  const folders = import.meta.url.endsWith('.ts') ? ['src'] : ['lib', 'src'];
  const hash = createHash('sha256');
  for (const folder of folders)
    for (const path of listFiles(join(packageRoot, folder)))
      if (/(?<!\.test)\.(ts|mjs|py)$/.test(path))
        hash.update(readFileSync(join(packageRoot, folder, path)));
  return hash.digest('hex');
};

/** The stored results for one assignment, grader and set of options. Any number of processes can share them. A damaged result counts as missing. */
export interface ResultFolder extends ResultStore {
  /** Returns the number of shards in the latest run that had any. */
  readonly readShardCount: () => number | undefined;
  readonly writeShardCount: (count: number) => void;
  /** Whether the folder has results for another assignment, grader or set of options. */
  readonly hasOthers: boolean;
}

/** Opens the results in a folder. `settings` is everything but the grader that can change a mark. */
export const openResults = (root: string, settings: unknown): ResultFolder => {
  const name = `marks-${digestOf([graderDigest(), settings]).slice(0, 16)}`;
  const folder = join(root, name);
  mkdirSync(root, { recursive: true });
  const read = <Value>(key: string): Value | undefined => {
    const path = join(folder, `${key}.json`);
    const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
    try {
      const { checksum, value } = JSON.parse(text);
      return checksum === digestOf([key, value]) ? value : undefined;
    } catch {
      return undefined;
    }
  };
  const write = (key: string, value: unknown): void =>
    writeOutput(
      join(folder, `${key}.json`),
      JSON.stringify({ checksum: digestOf([key, value]), value }),
    );
  // Other processes can add results, but one run must see the same ones throughout.
  const seen = new Map<string, MarkingResult | undefined>();
  return {
    get: (key) => {
      if (!seen.has(key)) seen.set(key, read(digestOf(key)));
      return seen.get(key);
    },
    set: (key, result) => {
      write(digestOf(key), result);
      seen.set(key, result);
    },
    readShardCount: () => read('shards'),
    writeShardCount: (count) => write('shards', count),
    hasOthers: readdirSync(root).some((each) => /^marks-[\da-f]{16}$/.test(each) && each !== name),
  };
};

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const rankOf = ({ moduleId }: TestSpecification): number => {
  if (moduleId.includes('/every-folder/shards/')) return 0;
  return readFileSync(moduleId, 'utf8').includes('@vitest-environment') ? 2 : 1;
};

/** Returns files in an order that depends only on the seed and their paths. */
const shuffle = (files: readonly TestSpecification[], seed: string): TestSpecification[] => {
  const hashOf = ({ moduleId, project }: TestSpecification): number =>
    createHash('sha256')
      .update(`${seed} ${relative(project.config.root, moduleId)}`)
      .digest()
      .readUInt32BE();
  return files.toSorted((a, b) => hashOf(a) - hashOf(b));
};

/**
 * Starts the long shards first, so that no core idles at the end, and runs the files that need a DOM last. A worker
 * restarts, and loads every module again, whenever the next file has another environment. `QUORATE_SHUFFLE` seeds a
 * random order within each of those groups.
 */
export class Sequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seed = process.env['QUORATE_SHUFFLE'];
    return (seed ? shuffle(files, seed) : await super.sort(files))
      .map((file) => ({ file, rank: rankOf(file) }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ file }) => file);
  }
}

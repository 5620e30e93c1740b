import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { STORES } from '../../scenario/pairable.ts';
import { transcribePartitionExperiment } from '../testing/split-transcript.ts';
import { checkRandomPartitionWalk } from '../testing/split-walk.ts';

export const appliesTo = ({ id }) => STORES.includes(id);

export const tests: SharedTests = (protocol) => {
  it('tells a partition, a write on each side and a heal as its transcript does', async () => {
    await expect(await transcribePartitionExperiment(protocol)).toMatchFileSnapshot(
      resolve(import.meta.dirname, `../../protocols/${protocol.id}/generated/split.txt`),
    );
  });

  it('tells a heal that does not wait for the writes as its transcript does', async () => {
    await expect(await transcribePartitionExperiment(protocol, true)).toMatchFileSnapshot(
      resolve(import.meta.dirname, `../../protocols/${protocol.id}/generated/hasty-split.txt`),
    );
  });

  randomSearch(
    'says what became of a partition’s writes, in the order in which they were made and however late',
    { count: 4, cost: 20, regressions: regressionSeedsOf(protocol, 'splits') },
    async (seeds) => {
      for (const seed of seeds) {
        const lines = [];
        await checkRandomPartitionWalk(protocol, seed, lines).catch((error) => {
          error.message += `\n${lines.join('\n')}`;
          throw error;
        });
      }
    },
  );
};

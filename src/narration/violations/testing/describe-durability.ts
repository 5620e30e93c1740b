import { expect } from 'vitest';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { isSoak } from '../../../sim/testing/soak.ts';
import { loadNarrator } from '../../index.ts';
import { findNameDependentLosses, verifyWritesByReadingBack } from './read-back.ts';

/** Declares the random searches that test what a store says of its acknowledged writes. */
export const declareDurabilityTests = (
  protocol: Protocol,
  count: number,
  regressions?: readonly number[],
): void => {
  randomSearch(
    'reads no lost write again, and shows no missing write in green',
    { count, cost: 5, regressions },
    async (seeds) => {
      const { phases } = await loadNarrator(protocol);
      const counts: Record<string, number> = {};
      for (const seed of seeds) {
        const found = verifyWritesByReadingBack(protocol, phases, seed);
        expect(found.filter(({ kind }) => kind === 'false loss' || kind === 'hidden loss')).toEqual(
          [],
        );
        for (const { kind } of found) counts[kind] = (counts[kind] ?? 0) + 1;
      }
      if (isSoak) process.stdout.write(`${protocol.id}, read back: ${JSON.stringify(counts)}\n`);
    },
  );

  randomSearch(
    'loses the same writes under other keys and values, and no more under repeated values',
    { count: count / 2, cost: 5, regressions },
    (seeds) => {
      for (const seed of seeds) expect(findNameDependentLosses(protocol, seed)).toEqual([]);
    },
  );
};

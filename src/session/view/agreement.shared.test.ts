import { expect, it } from 'vitest';
import { loadNarrator } from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { findViewDisagreements } from '../testing/disagreements.ts';
import { actWithoutWaiting } from '../testing/hasty-run.ts';

export const appliesTo = (protocol: Protocol): boolean =>
  protocol.operations.some((kind) => kind === 'put' || kind === 'transaction') &&
  protocol.readsReturn !== 'beliefs' &&
  freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = (protocol) => {
  it('leaves the title Durability to the shared verdict', () => {
    expect(protocol.monitors.map(({ title }) => title)).not.toContain('Durability');
  });

  randomSearch(
    'gives a result one word and colour in every view, and takes no final word back',
    { count: 2, cost: 15, regressions: regressionSeedsOf(protocol, 'agreement') },
    async (seeds) => {
      const { phases } = await loadNarrator(protocol);
      for (const seed of seeds)
        expect(findViewDisagreements(actWithoutWaiting(protocol, seed), phases).faults).toEqual([]);
    },
  );
};

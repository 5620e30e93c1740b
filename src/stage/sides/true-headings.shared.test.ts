import { expect, it } from 'vitest';
import { setupVariantsOf, validClusterSizesOf } from '../../narration/setup/modes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { findFalseSideStatuses } from '../testing/probe-sides.ts';

export const appliesTo = (protocol: Protocol): boolean =>
  protocol.operations.length > 0 && !protocol.describePart(1, 2).isUnknown;

export const tests: SharedTests = (protocol) => {
  const { scenario } = freePlayOf(protocol);
  const nodes = validClusterSizesOf(protocol, scenario).find((size) => size > scenario.nodes);
  const setups = [
    { phrase: 'its defaults', changes: {} },
    ...(nodes ? [{ phrase: `${nodes} servers`, changes: { nodes } }] : []),
    ...setupVariantsOf(protocol, scenario),
  ];

  it.each(setups.map((setup, seed) => ({ ...setup, seed })))(
    'heads each side with what a request there finds, with $phrase',
    ({ changes, seed }) => {
      expect(findFalseSideStatuses(protocol, { ...scenario, ...changes }, seed)).toEqual([]);
    },
  );
};

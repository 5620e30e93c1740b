import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  sideProbe: { kind: 'sync()', notes: ['sample'] },
  regressionSeeds: { usualWalks: [11], hastyWalks: [61_159_120] },
  answersWithoutProgress: true,
};

import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    placements: [47_785_046],
    remedies: [61_159_122, 61_159_128],
    hastyWalks: [771_001],
    setups: [277_769_367, 914_374_278],
  },
};

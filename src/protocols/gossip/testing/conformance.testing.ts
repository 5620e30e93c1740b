import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared tests. */
export const conformance: Conformance = {
  regressionSeeds: { slowDisks: [850_766_731] },
};

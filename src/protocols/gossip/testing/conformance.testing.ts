import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared tests. */
export const conformance: Conformance = {
  regressionSeeds: { byHandPicture: [2], slowDisks: [850_766_731] },
};

import type { Conformance } from '../../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  checkableOperations: ['put', 'get'],
  regressionSeeds: { identity: [947012946] },
};

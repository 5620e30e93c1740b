import type { Conformance } from '../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  // Linearizability is unjudged for a history that mixes proposals with reads and writes.
  checkableOperations: ['put', 'get'],
};

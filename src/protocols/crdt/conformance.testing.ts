import type { Conformance } from '../testing/conformance.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  hasTypedObjects: true,
  // A key's value does not identify its writes once it mixes registers, counters and sets.
  checkableOperations: ['put', 'get'],
};

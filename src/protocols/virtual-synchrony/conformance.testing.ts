import type { Conformance } from '../testing/conformance.ts';
import { libraryRun } from '../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  // `join` and `leave` return once the wish is recorded, even in a blocked group.
  answersWithoutProgress: true,
  // Restarts can leave a view without a survivor.
  conditionalGuarantees: ['virtual-synchrony/uniformity'],
  violations: {
    'virtual-synchrony/causal-order': (protocol) =>
      libraryRun(protocol, 'question-and-answer', { parameters: { order: 'fifo' } }),
    'virtual-synchrony/total-order': (protocol) =>
      libraryRun(protocol, 'two-writers', { parameters: { order: 'fifo' } }),
  },
};

import type { Protocol } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { libraryRun, storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    badNetworks: [5_550_008],
    physics: [324_263_256],
    results: [7_400],
    drawnWalks: [7_420_004],
  },
  // `join` and `leave` return once the wish is recorded, even in a blocked group.
  answersWithoutProgress: true,
  // Restarts can leave a view without a survivor.
  conditionalGuarantees: ['virtual-synchrony/uniformity'],
  violations: {
    'virtual-synchrony/causal-order': (protocol) =>
      libraryRun(protocol, 'question-and-answer', { parameters: { order: 'fifo' } }),
    'virtual-synchrony/total-order': (protocol) =>
      libraryRun(protocol, 'two-writers', { parameters: { order: 'fifo' } }),
    'virtual-synchrony/same-state': (protocol) =>
      storyRun(
        protocol,
        `# Concurrent writes, then a view change (ends 700 ms)
        with even, order causal
        120 ms c1 put x=1 to n2, c2 put x=2 to n3
        200 ms c1 leave to n1`,
      ),
  },
  witnesses: {
    ...Object.fromEntries(
      ['topic-order', 'topic-synchrony'].map((name) => [
        `virtual-synchrony/${name}`,
        (protocol: Protocol) =>
          libraryRun(protocol, 'overlapping-groups', {
            parameters: { order: 'causal', unorderedTopics: true },
          }),
      ]),
    ),
    'virtual-synchrony/liveness': (protocol) =>
      storyRun(
        mutantOf(protocol, 'flush', () => {}),
        '# (ends 3 s)\nwith even\n150 ms crash n3',
      ),
  },
};

import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { chordNode } from '../algorithm/node.ts';
import { ringInvariants } from '../properties/properties.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  // A ring with a gap still finds the keys before it.
  sideProbe: {
    kind: 'lookup(key)',
    keyOn: (side) => `${side.flatMap((state) => chordNode.of(state).successors)[0] ?? 0}`,
  },
  regressionSeeds: { drawnWalks: [7_420_010] },
  witnesses: {
    'chord/fingers-converge': (protocol) =>
      storyRun(
        mutantOf(protocol, 'stabilize', (node, _event, original) => {
          original();
          Object.assign(node.state, { nextFinger: 1 });
        }),
        `# Only the second finger is ever refreshed (ends 5 s)
        with even, identifiers 8 24 40 56, outsiders 1, stabilizeInterval 50 ms, retransmissions 0
        10 ms c1 join to n4`,
      ),
    'chord/lookups-finish': (protocol) =>
      storyRun(
        mutantOf(protocol, 'hopTimeout', () => {}),
        `# A lookup is not routed around a failed finger (ends 3 s)
        with even, identifiers 8 24 40 48 56, timeout 10 s
        10 ms crash n3
        20 ms c1 lookup 54 to n1`,
      ),
  },
  // `stabilize` returns once the round has started, even in a broken ring.
  answersWithoutProgress: true,
  // No set of faults says that every successor list keeps a running member.
  conditionalGuarantees: [
    ...ringInvariants.map(({ id }) => id),
    'chord/stabilises',
    'chord/fingers-converge',
    'chord/lookups-finish',
  ],
  // A server that restarts needs a member through which to join.
  exceedsFaultBound: ({ broken }) =>
    broken.some(({ monitor }) => monitor.id === 'chord/at-least-one-ring'),
};

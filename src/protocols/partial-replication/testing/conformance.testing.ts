import { lastArrivalWins } from '../../families/causal/mutants.testing.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

const concurrentWrites = `# (ends 2 s)
  with by-hand, resend 50 ms
  20 ms c1 put x=1 to n1, c2 put x=2 to n2`;

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    placedWalks: [171_000_009],
    splits: [324_263_247],
    hastyWalks: [470_347_626],
    results: [7_428],
  },
  witnesses: {
    'partial-replication/same-winner': (protocol) =>
      storyRun(lastArrivalWins(protocol, 'update'), concurrentWrites),
    'partial-replication/propagation': (protocol) =>
      storyRun(
        mutantOf(protocol, 'update', () => {}),
        concurrentWrites,
      ),
  },
};

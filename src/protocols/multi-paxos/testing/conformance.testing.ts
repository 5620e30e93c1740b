import { type Conformance, withEmptyDisks } from '../../testing/conformance.ts';
import { runOf, scenarioOf, storyRun } from '../../testing/scenario-runs.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    // Eleven list edits time out, which leaves linearizability undecided.
    guarantees: [7_001_009],
    copies: [277_769_367],
    drawnWalks: [8_290_023],
    remedies: [961_739_175],
  },
  violations: {
    'multi-paxos/chosen-for-good lost-writes crashes': (protocol) =>
      runOf(protocol, withEmptyDisks(scenarioOf(protocol, 'jumps-around'))),
  },
  witnesses: {
    // A leader that has lost its disk uses ballot 1 again.
    'multi-paxos/one-command-a-ballot': (protocol) =>
      storyRun(
        protocol,
        `# (ends 400 ms)
with by-hand, nodes 3
0 ms    campaign n1
50 ms   cut n1>n2 n1>n3, c1 put x=1 to n1
100 ms  crash n1, wipe n1, heal
150 ms  restart n1
160 ms  campaign n1
250 ms  c2 put x=2 to n1`,
      ),
  },
  rareLines: [
    `# A leader hears of a later ballot’s decision (ends 400 ms)
with by-hand, nodes 3
0 ms    campaign n1
50 ms   cut n1>n2 n1>n3 n2>n1
60 ms   campaign n2
85 ms   c1 put x=1 to n2
110 ms  heal`,
    `# A follower times out under a lease, and another after its lease has ended (ends 400 ms)
with by-hand, nodes 3, reads lease
0 ms    campaign n1
60 ms   campaign n2, cut n1>n3
300 ms  campaign n3`,
  ],
};

import type { Conformance } from '../../testing/conformance.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

const EMPTY_RESTART = `# A primary restarts without its data (ends 400 ms)
with by-hand, inMemory on
100 ms  c1 put x=1 to n1
200 ms  crash n1
210 ms  restart n1`;

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  // A client joins the question about distances.
  regressionSeeds: {
    badNetworks: [887_563_414],
    agreement: [12],
    movedRuns: [591_946_198],
    placedWalks: [615_703_314],
  },
  violations: {
    'primary-backup/acknowledged-writes-last crashes restarts': (protocol) =>
      storyRun(protocol, EMPTY_RESTART),
    'primary-backup/reads-last cuts': (protocol) =>
      storyRun(
        protocol,
        `# A backup returns a write that never commits (ends 1 s)
with by-hand, nodes 5, backupReads on
100 ms  partition n1 n2 c1 c2 | n3 n4 n5, c1 put x=1 to n1
150 ms  c2 get x to n2`,
      ),
    'primary-backup/acknowledged-writes-last cuts': (protocol) =>
      storyRun(
        protocol,
        `# The operator promotes a lagging backup (ends 600 ms)
with nodes 3, acknowledge majority, failover manual
80 ms   cut n1<>n2, c1 put y=1 to n1
200 ms  c1 administer leader n2`,
      ),
    'primary-backup/acknowledged-writes-last crashes cuts': (protocol) =>
      storyRun(
        protocol,
        `# A lagging backup takes over (ends 600 ms)
with seed 6, nodes 3, clients 1, acknowledge majority, failover order
80 ms   c1 put y=1 to n2
100 ms  partition n2 | n1 n3
200 ms  heal`,
      ),
    'primary-backup/somebody-can-be-served crashes': (protocol) =>
      storyRun(
        protocol,
        `# The operator never promotes a backup (ends 3 s)
with by-hand, failover manual, failureTimeout 60 ms
100 ms  crash n1
2.5 s   c1 get x`,
      ),
  },
  rareLines: [
    EMPTY_RESTART,
    `# A primary loses one backup, and then the other (ends 2 s)
with by-hand, preVote on, checkQuorum on, backupReads on
100 ms  cut n1<>n2, c1 get x to n2
700 ms  cut n1<>n3`,
    `# A new entry reaches an old primary whose log differs before it (ends 400 ms)
with by-hand, failover order
100 ms  isolate n1 from n2 n3, c1 put x=1 to n1
150 ms  fire failureTimeout of n2
205 ms  c2 put x=2 to n2
212 ms  heal`,
    `# A restarted primary resumes under the controller (ends 500 ms)
with by-hand, kafka
100 ms  crash n1
110 ms  restart n1`,
    `# An election among five (ends 700 ms)
with by-hand, nodes 5
100 ms  crash n1`,
  ],
};

import { done } from '../../../kit/internal.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Run } from '../../../sim/run/run.ts';
import { type Conformance, ruleStory } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { runOf, storyRun } from '../../testing/scenario-runs.ts';
import type { On, Raft } from '../algorithm/state.ts';

const forgetfulDisk = (protocol: Protocol): Run =>
  storyRun(
    protocol,
    `# A disk that has lied (ends 600 ms)
with by-hand, clients 2, disks 20 ms, timeout 2 s
10 ms   stand n1
100 ms  cut n1<>n4 n1<>n5 n2<>n4 n2<>n5 n3<>n4 n3<>n5
110 ms  c1 put x=1 to n1
160 ms  lose-unsynced n3
200 ms  kill n3
220 ms  kill n1, heal, restart n3
230 ms  stand n3
340 ms  c2 put x=2 to n3`,
  );

const clockBeyondBound = (protocol: Protocol): Run => {
  const story = ruleStory(protocol, 'raft/lease-drift-bound');
  return runOf(protocol, { ...story, parameters: { ...story.parameters, clockDriftBound: 10 } });
};

const leaderTruncatesItsLog = (protocol: Protocol): Run =>
  storyRun(
    mutantOf<Raft>(protocol, 'heartbeatDue', (node, _, original) => {
      node.state.log = node.state.log.truncate(node.state.commitIndex);
      original();
    }),
    `# A leader drops its uncommitted entries (ends 300 ms)
with by-hand, nodes 3, clients 1
10 ms   campaign n1
60 ms   crash n2 n3
70 ms   c1 put x=1 to n1`,
  );

const changeAcknowledgedAtOnce = (protocol: Protocol): Run =>
  storyRun(
    mutantOf<Raft, On<'request'>>(protocol, 'request', (node, { message }, original) => {
      original();
      node.reply(message.request, done);
    }),
    `# A leader replies before the configuration commits (ends 200 ms)
with by-hand, noOpOnElection on, nodes 3, clients 1
10 ms   campaign n1
100 ms  c1 administer members n1 n2 to n1`,
  );

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: {
    badNetworks: [3],
    quorums: [324_263_249],
    guarantees: [1228265, 1229819],
    drawnWalks: [90_003],
    longSessions: [408_464_173],
  },
  rareLines: [
    `# A snapshot reaches a deposed leader with a longer log (ends 550 ms)
with by-hand, noOpOnElection on, nodes 3, clients 4, snapshots on, snapshotAfter 3
10 ms   campaign n1
60 ms   isolate n1 from n2 n3
70 ms   c1 put x=1 to n1, c2 put x=2 to n1, c3 put x=3 to n1, campaign n2
150 ms  c4 put x=4 to n2
250 ms  isolate c1, isolate c2, isolate c3, heal n2>n1
400 ms  heal, campaign n1`,
    `# A follower forwards a write (ends 600 ms)
with by-hand, nodes 3, clients 1, forwardWrites on
10 ms   campaign n1
100 ms  c1 put x=1 to n2`,
  ],
  witnesses: {
    'raft/leader-append-only': leaderTruncatesItsLog,
    'raft/acknowledged-change-committed': changeAcknowledgedAtOnce,
  },
  violations: {
    'linearizable clock-drift': clockBeyondBound,
    'raft/lease-exclusive clock-drift': clockBeyondBound,
    'raft/read-freshness clock-drift': clockBeyondBound,
    'raft/leader-completeness lost-writes crashes': forgetfulDisk,
    'raft/acknowledged-writes-last lost-writes crashes': forgetfulDisk,
  },
};

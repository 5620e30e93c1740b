/** The kinds of exercise that test each objective of a unit. A paper asks one new instance per entry. */
export type Assessment = Readonly<Record<string, readonly string[]>>;

/**
 * What each unit's check asks, by the ID of its chapter. The unit takes its objectives and its exercises from
 * here, so a new kind needs a number in `item-numbers.ts`. A kind that is listed twice is asked twice.
 * The course's checksum and version 2 of the papers read this table, so change a quiz in `blueprints.ts`.
 */
export const assessments: Readonly<Record<string, Assessment>> = {
  'system-models': {
    'Name the network, node and timing assumptions of a protocol.': ['system-model'],
    'Explain why two generals cannot agree over a lossy link.': ['two-generals'],
    'Explain why a timeout cannot distinguish a crash from a partition.': ['silent-server'],
    'Retry a request without executing it twice.': ['retries'],
  },
  'failure-detection': {
    'Weigh detection time against false positives.': ['heartbeat-timeouts'],
    'Trace a leader election and count its messages.': ['bully-election'],
    'Explain why a lease needs a fencing token.': ['fencing-tokens'],
  },
  time: {
    'Estimate a clock’s offset and bound its error.': ['clock-offset'],
    'Assign Lamport and vector timestamps to events.': ['vector-clocks'],
    'Decide whether two events are ordered or concurrent.': ['compare-timestamps'],
    'Order requests for mutual exclusion by their timestamps.': ['ricart-agrawala'],
    'Decide whether a cut is consistent.': ['consistent-cut'],
  },
  broadcast: {
    'Distinguish FIFO, causal and total order broadcast.': ['delivery-orders'],
    'Predict which messages a hold-back queue delays.': ['hold-back'],
    'Agree on a total order without a sequencer.': ['agreed-priorities'],
    'Explain how gossip spreads an update despite message loss.': ['gossip-rounds'],
  },
  replication: {
    'Predict which writes a failover can lose.': ['lost-writes'],
    'Compare synchronous and asynchronous replication.': ['replication-latency'],
    'Explain why the tail of a chain serves reads.': ['chain-reads'],
  },
  consistency: {
    'Decide whether a history is linearizable.': ['linearizable', 'possible-reads'],
    'Distinguish causal consistency from the session guarantees.': ['oldest-read'],
    'State the CAP theorem precisely.': ['cap-partition'],
  },
  quorums: {
    'Choose N, R and W so that quorums intersect.': ['quorum-sizes'],
    'Explain why a linearizable read writes back.': ['write-back'],
    'Place keys by consistent hashing.': ['hash-ring'],
    'Route a lookup in Chord.': ['chord-lookup'],
    'Weigh write latency against the loss of a region.': ['region-placement'],
  },
  'eventual-consistency': {
    'Show which updates last writer wins discards.': ['last-writer'],
    'Merge concurrent updates with a CRDT.': ['set-merge', 'counter-merge'],
    'Recognise programs that need no coordination.': ['final-answers'],
  },
  transactions: {
    'Decide whether a schedule is conflict serializable.': ['serial-order'],
    'Classify a schedule as recoverable, cascadeless or strict.': ['recoverability'],
    'Trace two-phase locking, and find or prevent its deadlocks.': ['deadlocks'],
    'Predict what timestamp ordering and optimistic validation abort.': [
      'timestamp-ordering',
      'optimistic-validation',
    ],
    'Predict reads, aborts and write skew under snapshot isolation.': ['snapshot-isolation'],
  },
  'atomic-commit': {
    'Find the point at which two-phase commit blocks.': ['commit-timeout', 'commit-recovery'],
    'Explain why three-phase commit is unsafe in a partition.': ['three-phase-partition'],
    'Explain how consensus removes the single point of failure.': ['replicated-decision'],
    'Apply Spanner’s rules for commit timestamps and commit wait.': ['commit-wait'],
  },
  paxos: {
    'Decide when a value is chosen.': ['chosen-value', 'chosen-value'],
    'Work out which value a proposer must adopt.': ['paxos-value'],
    'State the FLP result and how protocols work around it.': ['flp-conditions'],
  },
  raft: {
    'Predict which candidates can win an election.': ['count-votes', 'count-votes'],
    'Trace the repair of a follower’s log.': ['log-repair'],
    'Decide which entries are committed.': ['safe-to-apply', 'commit-index'],
  },
  reconfiguration: {
    'Work out which log survives a change of leader in Viewstamped Replication and Zab.': [
      'view-change',
      'zab-recovery',
    ],
    'Apply the rules for single-server changes and joint consensus.': [
      'single-change',
      'joint-consensus',
    ],
    'Predict what a ZooKeeper client can read.': ['zookeeper-reads'],
    'Trace a lock that uses ephemeral znodes and fencing tokens.': ['lock-queue'],
    'Decide which ranges of a Multi-Raft store stay available.': ['range-availability'],
  },
  'byzantine-faults': {
    'Explain why f Byzantine faults require 3f + 1 nodes.': ['byzantine-quorums'],
    'Trace the oral messages algorithm.': ['oral-messages'],
    'Trace the three phases of PBFT.': ['pbft-phases'],
    'Contrast PBFT’s finality with proof of work.': ['finality'],
  },
};

/** The built-in protocols by the chapter that explains them or the problem that they solve. */
const PROTOCOLS_BY_CHAPTER: Readonly<Record<string, readonly string[]>> = {
  'system-models': ['two-generals', 'send-to-all'],
  'failure-detection': ['failure-detectors', 'swim', 'leader-election', 'leases'],
  time: ['clock-sync', 'messages', 'snapshot', 'mutual-exclusion'],
  broadcast: [
    'causal-broadcast',
    'total-order-multicast',
    'virtual-synchrony',
    'gossip',
    'aggregation',
    'bimodal',
    'plumtree',
  ],
  replication: ['primary-backup', 'chain-replication'],
  consistency: [
    'session-guarantees',
    'cops',
    'cache-consistency',
    'chain-reaction',
    'partial-replication',
  ],
  quorums: ['abd', 'dynamo', 'chord'],
  'eventual-consistency': ['multi-master', 'crdt', 'calm', 'mixed-consistency'],
  transactions: ['concurrency-control', 'transactional-replication'],
  'atomic-commit': ['two-phase-commit', 'three-phase-commit', 'paxos-commit', 'spanner'],
  paxos: [
    'paxos',
    'multi-paxos',
    'fast-paxos',
    'generalized-paxos',
    'chandra-toueg',
    'randomised-consensus',
  ],
  raft: ['raft'],
  reconfiguration: ['viewstamped-replication'],
  coordination: ['zab', 'multi-raft'],
  'byzantine-faults': ['byzantine-generals', 'pbft', 'nakamoto', 'bracha-broadcast', 'casper'],
};

/** Returns the ID of a protocol's chapter, if it has one. */
export const chapterOf = (protocol: string): string | undefined =>
  Object.keys(PROTOCOLS_BY_CHAPTER).find((id) => PROTOCOLS_BY_CHAPTER[id]?.includes(protocol));

/** Lists the IDs of a chapter's protocols. */
export const protocolsOfChapter = (chapter: string): readonly string[] =>
  PROTOCOLS_BY_CHAPTER[chapter] ?? [];

/**
 * The variables and messages that may contain a value without a chip, by reason and protocol. Where one of them
 * also holds current data, `expected-copies.ts` checks that part.
 */
const UNDRAWN_VALUES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'A history keeps values that were overwritten, aborted or left on another fork': {
    'two-phase-commit': ['log'],
    'three-phase-commit': ['log'],
    'paxos-commit': ['log'],
    spanner: ['versions', 'decided'],
    'concurrency-control': ['schedule', 'ended', 'versions'],
    cops: ['log'],
    'chain-reaction': ['log'],
    'partial-replication': ['log'],
    'session-guarantees': ['log'],
    'send-to-all': ['executed'],
    crdt: ['log'],
    gossip: ['changes', 'shown'],
    'multi-raft': ['rafts', 'disks'],
    'generalized-paxos': ['vote', 'learned', 'checkpoint'],
    paxos: ['answers'],
    'chandra-toueg': ['estimate'],
    'multi-paxos': ['accepted'],
    'virtual-synchrony': ['history', 'topicHistory', 'view'],
    'byzantine-generals': ['received', 'decision'],
    casper: ['tree', 'tips', 'log'],
    nakamoto: ['tree'],
    abd: ['ended'],
    dynamo: ['ended'],
  },
  'A committed write may be overwritten while its coordinator awaits acknowledgements': {
    'two-phase-commit': ['coordinated'],
  },
  'The server relays or coordinates the request, and does not store its value': {
    paxos: ['ownValue', 'proposal'],
    'fast-paxos': ['proposal'],
    'generalized-paxos': ['proposed'],
    zab: ['pending'],
    'multi-raft': ['forwarded'],
    'cache-consistency': ['writes'],
    'concurrency-control': ['active'],
    spanner: ['transactions', 'queue'],
    'transactional-replication': ['active'],
    abd: ['operations'],
    dynamo: ['requests'],
    cops: ['calls'],
  },
  'Other servers have reported the value, and this one has not adopted it': {
    paxos: ['tally', 'promises'],
    'fast-paxos': ['tally', 'promises'],
    'generalized-paxos': ['votes', 'promises'],
    'chandra-toueg': ['inbox'],
    'multi-paxos': ['reported'],
    zab: ['epochAcks'],
    'viewstamped-replication': ['doViewChanges', 'recoveryResponses'],
    pbft: ['votes', 'changes', 'executionReports', 'newView', 'newView message'],
    'bracha-broadcast': ['instances', 'latest'],
    'virtual-synchrony': ['change', 'accepted'],
  },
  'A link keeps messages to resend them or to deliver them in order': {
    'chandra-toueg': ['outbox'],
    cops: ['outbox', 'early'],
    'chain-reaction': ['outbox', 'early'],
    'partial-replication': ['outbox', 'early'],
    'concurrency-control': ['outboxes'],
    'virtual-synchrony': ['inbox'],
  },
  'The result of an earlier read is remembered': {
    'generalized-paxos': ['store'],
    'multi-raft': ['shards'],
    crdt: ['sessions'],
    'concurrency-control': ['sessions', 'report'],
    spanner: ['lastSnapshot'],
    leases: ['valueRead'],
  },
  'A vote or an acknowledgement only names the value': {
    pbft: ['prepare message', 'commit message'],
    'total-order-multicast': ['propose message', 'agreed message'],
    'concurrency-control': ['report message'],
  },
  'The reply is a report, such as a list of deliveries or a deleted element': {
    crdt: ['reply message'],
    calm: ['reply message'],
    'concurrency-control': ['reply message'],
    'bracha-broadcast': ['reply message'],
    plumtree: ['reply message'],
    bimodal: ['reply message'],
    'causal-broadcast': ['reply message'],
    'byzantine-generals': ['reply message'],
  },
  'A view change always includes the state, which only a joiner uses': {
    'virtual-synchrony': ['flushOk message', 'propose message', 'install message'],
  },
  'In the in-memory mode, a restart ignores the log on the simulated disk': {
    'primary-backup': ['log'],
  },
  'The only order is to attack, whatever the value': {
    'two-generals': ['request message'],
  },
};

/** While a snapshot is drawn, its one chip stands for all the values that it has taken from these. */
const IN_SNAPSHOT: Readonly<Record<string, readonly string[]>> = {
  raft: ['snapshot', 'store', 'installSnapshot message'],
  pbft: ['stable', 'snapshots', 'store', 'state message'],
  'multi-paxos': ['log', 'machine', 'decision message', 'promise message'],
};

/** Returns whether a protocol's variable or message is a listed exception. */
export const isUndrawn = (protocol: string, name: string, hasSnapshot: boolean): boolean =>
  [...Object.values(UNDRAWN_VALUES), hasSnapshot ? IN_SNAPSHOT : {}].some((names) =>
    names[protocol]?.includes(name),
  );

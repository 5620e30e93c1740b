type Words = Readonly<Record<string, string>>;

/** The meanings of the roles, states and notes that a protocol's glossary may lack. */
export const COMMON_TERM_DEFINITIONS: Words = {
  aborted: 'the transaction had no effect here, and its locks are released',
  acceptor: 'a server that votes on proposals',
  ballot: 'a unique number that identifies one attempt to decide',
  blocked: 'it cannot go on until a failed or unreachable server returns',
  candidate: 'a server that is trying to become the leader',
  'catching up': 'it is fetching the updates that it has missed',
  committed: 'the transaction has taken effect here',
  coordinator: 'the server that runs a request or a round, and collects the replies',
  decided: 'it has settled on a value, and will not change it',
  estimate: 'the value that this server favours, which is not yet decided',
  'held back': 'received, but not applied until the updates before it are',
  holder: 'a server that believes that it holds the lock',
  'holding back': 'it has received an update before one that the update depends on',
  joining: 'a server that is not yet a full member',
  leader: 'the server that coordinates the others',
  learner: 'a server that learns the decisions, but does not vote',
  mempool: 'a transaction that waits to be included in a block',
  prepared: 'it has voted to commit, and keeps its locks until it learns the decision',
  'pre-candidate':
    'a server that asks whether it could win an election, before it increments its term',
  primary: 'the replica that orders the requests',
  removed: 'a server that is no longer a member of the cluster',
  round: 'one numbered attempt to reach a decision',
  waiting: 'it needs a message from another server before it can go on',
};

/** For each protocol ID, the words that have a more specific meaning on that protocol's stage. */
export const PROTOCOL_TERM_DEFINITIONS: Readonly<Record<string, Words>> = {
  bimodal: { gossiping: 'it tells random peers which recent messages it holds' },
  'bracha-broadcast': {
    sender: 'the server whose value is being broadcast',
    echoed: 'this server has repeated the sender’s value to all others',
    ready: 'this server has announced that it is ready to deliver the value',
  },
  'cache-consistency': {
    'origin server': 'the server that holds the authoritative copy',
    recovering: 'it has restarted, and delays writes until any lease that it granted has expired',
    cache: 'a server that answers reads from its own copy',
    waits: 'the write is not applied while a cache may still serve the old value',
  },
  'byzantine-generals': { battle: 'one run of the protocol, which settles one order' },
  plumtree: { message: 'the number of a broadcast, counted by the server that began it' },
  casper: { proposer: 'the validator whose turn it is to add a block' },
  'chain-reaction': {
    head: 'the first server in the key’s chain, which takes its writes',
    tail: 'the last server in the key’s chain, at which a version becomes stable',
    'holding a write': 'it delays a write until the versions that the write depends on are stable',
    'not stable': 'this server does not know that the version has reached the tail',
  },
  'chain-replication': {
    'head and tail': 'the only server in the chain, which takes both writes and reads',
    configuration: 'a numbered order of the chain’s servers, which the master sets',
  },
  chord: {
    'not joined': 'it has an identifier, but is not a member of the ring',
    'no successor': 'it has lost all of its successors, so it cannot forward a lookup',
  },
  'clock-sync': {
    drifting: 'its clock has had no correction for a whole poll interval',
    'time server': 'the server by whose clock the others set theirs',
    master: 'the server that averages all clocks, and tells each how to adjust',
  },
  'concurrency-control': {
    manager: 'the server that runs the clients’ transactions',
    'data server': 'a server that stores keys and controls access to them',
    waits: 'the transaction cannot go on until a conflicting one ends',
  },
  dynamo: { 'replica of': 'one of the N servers that follow the key on the ring, and store it' },
  leases: {
    'lock service': 'the server that grants the lease to one worker at a time',
    storage: 'the server with the data that the lock protects',
  },
  'mixed-consistency': {
    'data centre': 'a site with a full copy of the data',
    'at barrier': 'it waits until enough data centres store a client’s earlier transactions',
  },
  'multi-master': {
    master: 'a replica that accepts writes without asking the others',
    'read replica': 'a replica that answers reads, but does not accept writes itself',
  },
  'multi-paxos': { auxiliary: 'a server that votes only while a failed one is being replaced' },
  'multi-raft': {
    leads: 'each range of keys has a Raft group of its own, whose leader orders its writes',
    in: 'the Raft groups, one for each range of keys, of which this server is a member',
  },
  'mutual-exclusion': {
    coordinator: 'the server that grants the lock to one server at a time',
    waiting: 'it has asked for the lock, and does not hold it yet',
  },
  nakamoto: { attacker: 'a miner that builds a private chain to replace the public one' },
  paxos: {
    wants:
      'the proposer’s own value, which it may propose only if no promise reports an accepted one',
    proposes: 'the value that this proposer asks the acceptors to accept',
    'accepted in': 'the ballot in which this acceptor accepted the value',
  },
  'fast-paxos': { 'voted in': 'the round in which this acceptor voted for the value' },
  pbft: {
    'changing view': 'it has left its view, and waits for a new primary',
    'pre prepared': 'the primary has given the request this sequence number',
    'not ordered': 'this replica knows of no sequence number for the request',
  },
  snapshot: {
    initiator: 'a process that starts the snapshot',
    recording: 'it has saved its state, and records each channel until a marker arrives on it',
    recorded: 'the state that this process saved for the snapshot',
  },
  spanner: {
    'waits for': 'it keeps a transaction’s locks until it hears from that server',
    at: 'the timestamp of this version',
  },
  swim: { expelled: 'it has learned that the group declared it failed' },
  'two-generals': {
    general: 'one of two parties that must attack together, although any message may be lost',
  },
  'viewstamped-replication': {
    recovering: 'it has restarted, and takes no part until the others have restored its state',
    standby: 'a server outside the present group of replicas',
    transitioning: 'it is moving to a new epoch, with another group of replicas',
  },
  'virtual-synchrony': {
    outside: 'a server that is not a member of the view',
    coordinator: 'the member that runs view changes',
    flushing: 'it exchanges the old view’s messages before it installs the next view',
  },
  zab: {
    looking: 'it has no leader, and takes part in an election',
    prospective: 'it was elected, but leads only once a quorum has its history',
  },
};

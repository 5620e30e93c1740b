import type { GeneralTerm } from '../sim/protocol/glossary.ts';

/** The glossary terms that apply to every protocol. A protocol's own terms are in its `glossary.ts`. */
export const generalTerms: readonly GeneralTerm[] = [
  {
    term: 'Consensus',
    keywords: ['agreement protocol'],
    definition:
      'The problem of getting nodes to decide on one of their proposed values despite failures. A solution must satisfy agreement, integrity, validity and termination.',
    example: { protocol: 'paxos', story: 'first-visit', atMillis: 170 },
  },
  {
    term: 'Agreement',
    definition: 'The safety property that no two correct nodes decide different values.',
    example: { protocol: 'paxos', story: 'second-must-adopt', atMillis: 158 },
  },
  {
    term: 'Validity',
    definition: 'The safety property that a decided value was proposed by some node.',
    example: { protocol: 'paxos', story: 'one-proposer', atMillis: 37 },
  },
  {
    term: 'Integrity',
    definition:
      'The safety property that a node decides at most once. In broadcast, it means that a message is delivered at most once, and only if it was sent.',
    example: { protocol: 'paxos', story: 'one-proposer', atMillis: 58 },
  },
  {
    term: 'Termination',
    definition: 'The liveness property that every correct node eventually decides.',
    example: { protocol: 'paxos', story: 'duel-for-ever', atMillis: 1000 },
  },
  {
    term: 'Safety',
    synonyms: ['safety property'],
    definition:
      'A property which says that something bad never happens, such as two different decisions. Once violated, it cannot be restored.',
    example: { protocol: 'raft', story: 'figure-8', atMillis: 640 },
  },
  {
    term: 'Liveness',
    synonyms: ['liveness property'],
    keywords: ['progress'],
    definition:
      'A property which says that something good eventually happens, such as a reply to every request. It usually depends on timing assumptions.',
    example: { protocol: 'paxos', story: 'duel-for-ever', atMillis: 1000 },
  },
  {
    term: 'Invariant',
    definition:
      'A condition that holds in every reachable state. Safety is proved by showing that every step preserves an invariant.',
    example: { protocol: 'paxos', story: 'second-must-adopt', atMillis: 137 },
  },
  {
    term: 'Livelock',
    synonyms: ['duelling proposers'],
    definition: 'Nodes keep taking steps but interrupt each other, so none of them finishes.',
    example: { protocol: 'paxos', story: 'duel-for-ever', atMillis: 1000 },
  },
  {
    term: 'FLP impossibility',
    synonyms: ['FLP', 'FLP result'],
    keywords: ['Fischer Lynch Paterson', 'FLP theorem'],
    definition:
      'No deterministic consensus protocol can guarantee termination in an asynchronous system if even one node may crash. Practical protocols stay safe and rely on timing or randomness for progress.',
    example: { protocol: 'paxos', story: 'duel-for-ever', atMillis: 1000 },
  },
  {
    term: 'Bivalent',
    definition:
      'A state of the whole system from which both decisions are still possible. The FLP proof constructs an endless run of such states.',
    example: { protocol: 'randomised-consensus', story: 'adversary-without-coin', atMillis: 73 },
  },
  {
    term: 'Univalent',
    definition:
      'A state of the whole system from which only one decision is possible, even if no node has decided yet.',
    example: { protocol: 'paxos', story: 'one-proposer', atMillis: 48 },
  },
  {
    term: 'CAP theorem',
    keywords: ['CAP', 'Brewer'],
    definition:
      'During a network partition, a replicated store cannot both stay linearizable and answer every request at every running node.',
    example: { protocol: 'abd', story: 'first-visit', atMillis: 1200 },
  },
  {
    term: 'PACELC',
    definition:
      'An extension of CAP: in a partition, a store trades availability against consistency; else, it trades latency against consistency.',
    example: { protocol: 'zab', story: 'first-visit', atMillis: 425 },
  },
  {
    term: 'ACID',
    definition:
      'The guarantees of a database transaction: atomicity, consistency (the application’s invariants hold), isolation and durability.',
    example: { protocol: 'two-phase-commit', story: 'first-visit', atMillis: 52 },
  },
  {
    term: 'BASE',
    definition:
      'Basically available, soft state, eventually consistent. Replicas keep answering during faults, and the application handles stale reads and conflicts.',
    example: { protocol: 'dynamo', story: 'first-visit', atMillis: 2500 },
  },
  {
    term: 'Asynchronous model',
    synonyms: ['asynchronous system', 'asynchronous network'],
    keywords: ['asynchrony'],
    definition:
      'A system model with no bound on message delay or processing time. A slow node cannot be distinguished from a crashed one.',
    example: { protocol: 'three-phase-commit', story: 'pause-during-votes', atMillis: 450 },
  },
  {
    term: 'Synchronous model',
    synonyms: ['synchronous system', 'synchronous network', 'synchrony'],
    keywords: ['system model'],
    definition:
      'A system model with known bounds on message delay and processing time, so a missing message proves a fault.',
    example: { protocol: 'byzantine-generals', story: 'late-messenger', atMillis: 200 },
  },
  {
    term: 'Partial synchrony',
    synonyms: ['partially synchronous'],
    definition:
      'A system model in which delays are bounded only after some unknown time. Raft, Paxos and PBFT need such a stable period to make progress.',
    example: { protocol: 'raft', story: 'flapping-link', atMillis: 3700 },
  },
  {
    term: 'Network partition',
    synonyms: ['partition', 'partitioned'],
    keywords: ['netsplit'],
    definition:
      'A network fault that splits the nodes into groups that cannot communicate. The nodes themselves keep running.',
    example: { protocol: 'raft', story: 'wrong-side', atMillis: 940 },
  },
  {
    term: 'Asymmetric partition',
    synonyms: ['one-way partition'],
    definition: 'A network fault in which messages get through in one direction only.',
    example: { protocol: 'raft', story: 'one-way-cut', atMillis: 800 },
  },
  {
    term: 'Partial partition',
    definition:
      'A network fault in which two nodes cannot reach each other although both can reach a third.',
    example: { protocol: 'raft', story: 'half-broken-switch', atMillis: 700 },
  },
  {
    term: 'Message loss',
    synonyms: ['lossy link', 'fair-loss link'],
    keywords: ['packet loss'],
    definition:
      'The network drops a message without notifying the sender. On a fair-loss link, a message that is retransmitted often enough eventually arrives.',
    example: { protocol: 'send-to-all', story: 'lost-relay', atMillis: 215 },
  },
  {
    term: 'Failure model',
    synonyms: ['fault model'],
    definition:
      'The kinds of fault that a protocol is designed to tolerate. Its guarantees do not cover other faults.',
    example: { protocol: 'abd', story: 'disks-emptied', atMillis: 0 },
  },
  {
    term: 'Crash fault',
    synonyms: ['crash failure', 'crash-stop'],
    keywords: ['crash'],
    definition:
      'A node stops and loses its volatile state. It never sends an incorrect message, and in the crash-stop model it never restarts.',
    example: { protocol: 'raft', story: 'leader-killed', atMillis: 1000 },
  },
  {
    term: 'Crash recovery',
    definition:
      'A fault model in which a crashed node may restart with only the state that it wrote to stable storage.',
    example: { protocol: 'paxos', story: 'restart-from-disk', atMillis: 120 },
  },
  {
    term: 'Fail-stop',
    definition:
      'A fault model in which nodes fail only by halting and other nodes can reliably detect it.',
    example: { protocol: 'chain-replication', story: 'middle-dies', atMillis: 655 },
  },
  {
    term: 'Omission fault',
    synonyms: ['omission', 'omission failure'],
    definition:
      'A running node fails to send or receive some messages. A crash looks like the omission of all further messages.',
    example: { protocol: 'raft', story: 'one-way-cut', atMillis: 800 },
  },
  {
    term: 'Disk loss',
    synonyms: ['amnesia'],
    definition:
      'A node restarts without the data that it had stored. It can then contradict its earlier votes and acknowledgements.',
    example: { protocol: 'abd', story: 'disks-emptied', atMillis: 200 },
  },
  {
    term: 'Process pause',
    keywords: ['GC pause'],
    definition:
      'A node stops temporarily, for example during garbage collection, and resumes without knowing that it was declared failed.',
    example: { protocol: 'chain-replication', story: 'suspected-but-alive', atMillis: 400 },
  },
  {
    term: 'Byzantine fault',
    synonyms: ['Byzantine', 'Byzantine failure'],
    keywords: ['malicious node', 'arbitrary fault'],
    definition:
      'A node deviates arbitrarily from the protocol: it may lie, stay silent or collude with other faulty nodes.',
    example: { protocol: 'byzantine-generals', story: 'first-visit', atMillis: 300 },
  },
  {
    term: 'Equivocation',
    synonyms: ['equivocate', 'equivocating', 'equivocated'],
    definition: 'A Byzantine node sends conflicting messages to different nodes.',
    example: { protocol: 'pbft', story: 'two-faced-primary', atMillis: 27 },
  },
  {
    term: 'Fault tolerance',
    synonyms: ['fault-tolerant'],
    definition:
      'The ability to keep working despite faults. Majority-based protocols need 2f + 1 nodes to tolerate f crashes.',
    example: { protocol: 'abd', story: 'minority-down', atMillis: 300 },
  },
  {
    term: 'Failure detector',
    synonyms: ['failure detection'],
    definition:
      'A mechanism that reports which nodes appear to have crashed, usually from missed heartbeats. It may wrongly suspect a slow or unreachable node.',
    example: { protocol: 'primary-backup', story: 'two-primaries', atMillis: 250 },
  },
  {
    term: 'Perfect failure detector',
    definition:
      'A failure detector that eventually reports every crashed node and never suspects a running one. Timeouts provide it only in a synchronous system.',
    example: { protocol: 'three-phase-commit', story: 'first-visit', atMillis: 1000 },
  },
  {
    term: 'Heartbeat',
    keywords: ['keepalive'],
    definition: 'A periodic message that shows its sender is still running.',
    example: { protocol: 'primary-backup', story: 'first-visit', atMillis: 700 },
  },
  {
    term: 'Timeout',
    definition:
      'The time a node waits before it retries or suspects a failure. Short timeouts cause false suspicions, and long ones delay recovery.',
    example: { protocol: 'primary-backup', story: 'time-out-too-long', atMillis: 3340 },
  },
  {
    term: 'Backoff',
    synonyms: ['randomised backoff', 'random backoff'],
    definition:
      'Waiting for a random or growing time before a retry, so that competing nodes stop colliding.',
    example: { protocol: 'paxos', story: 'duel-with-back-off', atMillis: 62 },
  },
  {
    term: 'Retransmission',
    synonyms: ['retransmit'],
    keywords: ['retry', 'at-least-once'],
    definition:
      'Sending a message again because no acknowledgement arrived. The receiver must tolerate duplicates.',
    example: { protocol: 'paxos', story: 'lost-replies', atMillis: 96 },
  },
  {
    term: 'Idempotence',
    synonyms: ['idempotent'],
    keywords: ['idempotency'],
    definition:
      'An operation is idempotent if repeating it has the same effect as performing it once, which makes retries safe.',
    example: { protocol: 'paxos', story: 'lost-replies', atMillis: 107 },
  },
  {
    term: 'Deduplication',
    synonyms: ['exactly-once'],
    keywords: ['at-most-once', 'exactly-once semantics'],
    definition:
      'Servers remember each request’s client and serial number, so a retried request takes effect only once.',
    example: { protocol: 'raft', story: 'leader-killed', atMillis: 1512 },
  },
  {
    term: 'Quorum',
    definition:
      'A set of nodes whose replies are enough to complete a step. Quorums are normally chosen to overlap, so later steps learn of earlier ones.',
    example: { protocol: 'abd', story: 'first-visit', atMillis: 132 },
  },
  {
    term: 'Majority',
    synonyms: ['majority quorum'],
    definition: 'More than half of the nodes. Any two majorities have at least one node in common.',
    example: { protocol: 'raft', story: 'majority-lost-and-found', atMillis: 700 },
  },
  {
    term: 'Quorum intersection',
    keywords: ['quorum overlap'],
    definition:
      'The requirement that two quorums share a node, which carries information from one operation to the next.',
    example: { protocol: 'paxos', story: 'second-must-adopt', atMillis: 127 },
  },
  {
    term: 'Replication',
    definition:
      'Keeping copies of the same data on several nodes, called replicas, to tolerate faults or serve more clients.',
    example: { protocol: 'send-to-all', story: 'first-visit', atMillis: 200 },
  },
  {
    term: 'Geo-replication',
    keywords: ['cross-cluster replication'],
    definition:
      'Replication across distant regions, to survive the loss of a region or to serve clients from nearby.',
    example: { protocol: 'primary-backup', story: 'github-2018', atMillis: 0 },
  },
  {
    term: 'Recovery point objective',
    synonyms: ['RPO'],
    definition:
      'The most data that a service may lose in a failover, measured as a period of writes. Asynchronous replication cannot reduce it to zero.',
    example: { protocol: 'primary-backup', story: 'asynchronous', atMillis: 921 },
  },
  {
    term: 'Recovery time objective',
    synonyms: ['RTO'],
    definition:
      'The longest time for which a service may be down after a failure. It includes detecting the failure and the failover.',
    example: { protocol: 'primary-backup', story: 'asynchronous', atMillis: 921 },
  },
  {
    term: 'Virtual node',
    keywords: ['vnode'],
    definition:
      'One of several positions that a server takes on a consistent hashing ring. They spread its keys over many successors when it leaves.',
    example: { protocol: 'dynamo', story: 'first-visit', atMillis: 0 },
  },
  {
    term: 'State machine replication',
    synonyms: ['replicated state machine', 'SMR'],
    keywords: ['active replication'],
    definition:
      'Replicas start in the same state and apply the same deterministic commands in the same order, so they stay identical.',
    example: { protocol: 'multi-paxos', story: 'first-visit', atMillis: 133 },
  },
  {
    term: 'Total order broadcast',
    synonyms: ['atomic broadcast', 'total order'],
    definition:
      'All correct nodes deliver the same messages in the same order. It is equivalent to consensus.',
    example: { protocol: 'multi-paxos', story: 'first-visit', atMillis: 345 },
  },
  {
    term: 'Nondeterminism',
    synonyms: ['nondeterministic'],
    keywords: ['determinism'],
    definition:
      'An operation’s result depends on something besides the state and its input, such as a clock or a random number. Replicas that each execute it diverge.',
    example: { protocol: 'send-to-all', story: 'random', atMillis: 100 },
  },
  {
    term: 'Leader election',
    synonyms: ['election'],
    definition:
      'The procedure by which nodes choose one node to coordinate them, and replace it when it appears to have failed.',
    example: { protocol: 'raft', story: 'leader-killed', atMillis: 1132 },
  },
  {
    term: 'Failover',
    definition: 'Another replica takes over from a primary or leader that appears to have failed.',
    example: { protocol: 'primary-backup', story: 'first-visit', atMillis: 700 },
  },
  {
    term: 'Split brain',
    definition: 'Two nodes act as primary at the same time and accept conflicting writes.',
    example: { protocol: 'primary-backup', story: 'both-sides-write', atMillis: 560 },
  },
  {
    term: 'Fencing',
    synonyms: ['fencing token', 'fenced'],
    definition:
      'Nodes reject requests that carry an old epoch number, so a deposed primary cannot complete writes.',
    example: { protocol: 'primary-backup', story: 'two-primaries', atMillis: 280 },
  },
  {
    term: 'Lease',
    synonyms: ['leader lease'],
    definition:
      'A right that expires after a fixed time, such as the right to serve reads locally. It is safe only if clock drift is bounded.',
    example: { protocol: 'raft', story: 'slow-clock-lease', atMillis: 870 },
  },
  {
    term: 'Reconfiguration',
    synonyms: ['membership change'],
    keywords: ['membership'],
    definition:
      'Changing the set of servers while the system runs, without letting the old and new sets decide independently.',
    example: { protocol: 'raft', story: 'replace-all', atMillis: 400 },
  },
  {
    term: 'No-op',
    definition:
      'A log entry that changes no data. A new leader uses it to fill a gap or to commit earlier entries.',
    example: { protocol: 'multi-paxos', story: 'first-visit', atMillis: 345 },
  },
  {
    term: 'State transfer',
    definition:
      'Sending a copy of the whole state to a replica that is too far behind to catch up from the log.',
    example: { protocol: 'primary-backup', story: 'whole-state', atMillis: 1125 },
  },
  {
    term: 'Stable storage',
    keywords: ['persistence', 'fsync'],
    definition:
      'Storage that survives a crash. A node must write to it before sending a message that depends on the stored state.',
    example: { protocol: 'paxos', story: 'restart-from-disk', atMillis: 120 },
  },
  {
    term: 'Durability',
    synonyms: ['durable'],
    keywords: ['data loss', 'lost write'],
    definition:
      'The guarantee that no acknowledged write is lost. A write is lost if it is rolled back, or if no surviving copy holds it or a later or overlapping write.',
    example: { protocol: 'primary-backup', story: 'asynchronous', atMillis: 900 },
  },
  {
    term: 'Availability',
    synonyms: ['unavailable'],
    definition:
      'The ability to answer requests. In the CAP theorem, it means that every request to a running node eventually gets a non-error response.',
    example: { protocol: 'abd', story: 'minority-down', atMillis: 1000 },
  },
  {
    term: 'Consistency model',
    keywords: ['consistency'],
    definition:
      'A contract that says which values reads may return. Linearizability is a strong model and eventual consistency a weak one.',
    example: { protocol: 'abd', story: 'open-write-seen', atMillis: 300 },
  },
  {
    term: 'Linearizability',
    synonyms: ['linearizable', 'strong consistency'],
    keywords: ['atomic consistency'],
    definition:
      'Every operation appears to take effect at one instant between its request and its reply, as if there were a single copy of the data.',
    example: { protocol: 'abd', story: 'open-write-seen', atMillis: 300 },
  },
  {
    term: 'Sequential consistency',
    synonyms: ['sequentially consistent'],
    definition:
      'All operations appear to run in one total order that respects each client’s program order. Unlike linearizability, it ignores real time, so reads may be stale.',
    example: { protocol: 'zab', story: 'stale-read', atMillis: 285 },
  },
  {
    term: 'Program order',
    definition: 'The order in which one client issues its own operations.',
    example: { protocol: 'zab', story: 'stale-read', atMillis: 285 },
  },
  {
    term: 'Eventual consistency',
    synonyms: ['eventually consistent'],
    definition:
      'If writes stop and the network heals, all replicas eventually hold the same data. Until then, reads may return stale values.',
    example: { protocol: 'gossip', story: 'cut-and-heal', atMillis: 4200 },
  },
  {
    term: 'Convergence',
    synonyms: ['converge', 'converged'],
    definition: 'Replicas reach the same state once they have received the same updates.',
    example: { protocol: 'multi-master', story: 'first-visit', atMillis: 1750 },
  },
  {
    term: 'Divergence',
    synonyms: ['diverge', 'diverged'],
    definition:
      'Replicas hold different states because they applied different updates, or applied them in different orders.',
    example: { protocol: 'send-to-all', story: 'two-writers', atMillis: 320 },
  },
  {
    term: 'Stale read',
    synonyms: ['staleness'],
    definition:
      'A read returns an old value although a newer one was acknowledged, or returned by another read, before the read began.',
    example: { protocol: 'primary-backup', story: 'stale-read', atMillis: 920 },
  },
  {
    term: 'Monotonic reads',
    keywords: ['session guarantees'],
    definition:
      'The session guarantee that a client never reads an older state than one it has already read.',
    example: { protocol: 'send-to-all', story: 'lost-relay', atMillis: 421 },
  },
  {
    term: 'Read your writes',
    synonyms: ['read-after-write'],
    definition: 'The session guarantee that a client’s reads reflect its own earlier writes.',
    example: { protocol: 'multi-master', story: 'slow-clock', atMillis: 1400 },
  },
  {
    term: 'Concurrent writes',
    synonyms: ['write conflict'],
    definition:
      'Two writes are concurrent if neither happened before the other: each was made without knowledge of the other.',
    example: { protocol: 'multi-master', story: 'keep-both', atMillis: 471 },
  },
  {
    term: 'Happens-before',
    synonyms: ['causality', 'causal order'],
    keywords: ['happened before'],
    definition:
      'One event happens before another if a chain of local steps and messages leads from the first to the second.',
    example: { protocol: 'multi-master', story: 'keep-both', atMillis: 1900 },
  },
  {
    term: 'Concurrent events',
    definition:
      'Two events of which neither happened before the other. They need not occur at the same time.',
    example: { protocol: 'snapshot', story: 'never-happened', atMillis: 450 },
  },
  {
    term: 'Last writer wins',
    synonyms: ['LWW', 'last write wins'],
    keywords: ['conflict resolution'],
    definition:
      'A conflict resolution rule that keeps the write with the highest timestamp and discards the others, even if they were acknowledged.',
    example: { protocol: 'multi-master', story: 'last-writer-wins', atMillis: 1250 },
  },
  {
    term: 'Lost update',
    definition:
      'An acknowledged write is overwritten by another write that did not take it into account.',
    example: { protocol: 'multi-master', story: 'crossing-writes', atMillis: 300 },
  },
  {
    term: 'Vector clock',
    synonyms: ['version vector'],
    definition:
      'One counter per node, attached to a version. If each of two vectors is ahead in some counter, the versions are concurrent.',
    example: { protocol: 'dynamo', story: 'first-visit', atMillis: 1500 },
  },
  {
    term: 'Sibling',
    definition:
      'One of several concurrent versions of a key. The store keeps them all until a client merges them.',
    example: { protocol: 'dynamo', story: 'first-visit', atMillis: 2500 },
  },
  {
    term: 'Logical clock',
    synonyms: ['Lamport clock', 'Lamport timestamp'],
    keywords: ['logical time'],
    definition:
      'A counter that advances at each event and past every timestamp received. An effect has a higher timestamp than its cause, but a higher timestamp does not imply causality.',
    example: { protocol: 'multi-master', story: 'slow-clock-mended', atMillis: 1215 },
  },
  {
    term: 'Clock skew',
    keywords: ['physical clock', 'wall clock'],
    definition:
      'The difference between two nodes’ clock readings at the same instant. It can give a later write an earlier timestamp.',
    example: { protocol: 'dynamo', story: 'clock-skew', atMillis: 300 },
  },
  {
    term: 'Clock drift',
    definition: 'The difference between the rates at which two clocks run.',
    example: { protocol: 'chain-replication', story: 'fast-clock', atMillis: 400 },
  },
  {
    term: 'Anti-entropy',
    definition:
      'A background process in which pairs of replicas compare their data and repair any differences.',
    example: { protocol: 'gossip', story: 'anti-entropy-finishes', atMillis: 2000 },
  },
  {
    term: 'Merkle tree',
    synonyms: ['hash tree'],
    definition:
      'A tree in which each leaf is a hash of data and each parent a hash of its children. Replicas find differences by descending only where their hashes differ.',
    example: { protocol: 'gossip', story: 'merkle', atMillis: 112 },
  },
  {
    term: 'Tombstone',
    synonyms: ['death certificate'],
    definition:
      'A record that a key was deleted. Without it, an old copy on another replica would bring the key back.',
    example: { protocol: 'gossip', story: 'death-certificate', atMillis: 1230 },
  },
  {
    term: 'Compare-and-swap',
    synonyms: ['CAS', 'compare-and-set'],
    definition:
      'An atomic operation that writes a new value only if the current value is the expected one. A fault-tolerant implementation needs consensus.',
    example: { protocol: 'raft', story: 'two-edit-a-list', atMillis: 400 },
  },
  {
    term: 'Round trip',
    synonyms: ['RTT'],
    definition: 'A request and its reply, which together take two message delays.',
    example: { protocol: 'abd', story: 'short-reads', atMillis: 232 },
  },
  {
    term: 'Digital signature',
    synonyms: ['signature'],
    definition:
      'Unforgeable proof of who wrote a message. Any node can verify it, even after the message has been forwarded.',
    example: { protocol: 'byzantine-generals', story: 'signed-three', atMillis: 165 },
  },
  {
    term: 'Atomic commit',
    synonyms: ['atomic commitment'],
    keywords: ['distributed transaction'],
    definition:
      'The problem of making all participants of a transaction commit or all abort. They may commit only if every participant voted yes.',
    example: { protocol: 'two-phase-commit', story: 'first-visit', atMillis: 52 },
  },
  {
    term: 'Two-phase commit',
    synonyms: ['2PC'],
    definition:
      'An atomic commit protocol in which a coordinator collects votes and then announces the decision. It can block if the coordinator fails.',
    example: { protocol: 'two-phase-commit', story: 'first-visit', atMillis: 41 },
  },
];

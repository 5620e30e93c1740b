import type { LessonId } from './library.ts';

/** Each lesson in the format of a course file. Links number its items and an embedded lesson is scored by them, so they must not change. */
export const outlines: Readonly<Record<LessonId, string>> = {
  'failure-models': `A failure model lists the faults that a protocol must tolerate. See each kind of fault in a run, and why a node cannot tell a crash from a partition.
## From fail-stop to Byzantine
widget: fault-quiz
## A crash or a partition?
widget: crash-or-partition
- failure-detectors/eventually-perfect | A timeout is only a suspicion
- leases/paused-holder | A node that was presumed dead returns
- compare/leader-cut-off/raft,primary-backup:acknowledge=none:failover=order | The same wrong guess, with and without a quorum
## The price of a wider model
- compare/calm/chain-replication,raft,pbft | Fail-stop, crash and Byzantine tolerance: the cost of a write`,
  'logical-time': `Physical clocks disagree, so distributed systems order events by cause and effect. Compare events by their Lamport timestamps, vector timestamps and epochs.
## Why not use the time of day?
- dynamo/clock-skew
## Happens-before and Lamport clocks
widget: lamport-clocks
## Vector clocks detect concurrency
widget: vector-clocks
- causal-broadcast/first-visit | Vector clocks decide when to deliver a message
- snapshot/never-happened | Concurrent events in a snapshot
## Epochs are clocks too
widget: epoch-quiz
- zab/epoch-before-zxid | Comparing histories from different epochs
- leases/delayed-write | A fencing token is an epoch that the storage checks`,
  'consistency-models': `A consistency model says which values a read may return. Edit a history of reads and writes, and see at once which models allow it.
## Edit a history
widget: history-editor
## The models in real protocols
- abd/first-visit | Linearizable: ABD’s quorum reads
- zab/stale-read | Sequential: ZooKeeper’s local reads
- cops/first-visit | Causal: COPS checks dependencies
- session-guarantees/first-visit | Session guarantees: a client changes replicas
- exercise/linearizable?seed=2`,
  cap: `During a network partition, a replicated store must give up either linearizability or availability. Play the proof, then see how real protocols choose.
## The proof needs only two nodes
widget: cap-proof
## One partition, several protocols
widget: stores-in-partition
- abd/first-visit | CP: the minority side waits
- multi-master/first-visit | AP: both sides accept writes
- compare/leader-cut-off/raft,abd,multi-master | Raft, ABD and multi-master in the same partition
## PACELC: the cost without a partition
widget: stores-without-partition
- dynamo/how-stale
## ACID and BASE
- two-phase-commit/first-visit | ACID: two-phase commit blocks
- dynamo/removed-item-returns | BASE: a shopping cart merges
- crdt/below-zero | BASE: selling the last ticket`,
  sharding: `Sharding divides the keys among servers, and replication copies each shard. Decide where keys and replicas go, and measure what each choice costs.
## Which server stores a key?
widget: key-movement
## One consensus group per shard
- multi-raft/first-visit
- multi-raft/hot-shard
- multi-raft/hash-partitioning
## Placing replicas in regions
widget: replica-placement
- compare/three-regions/raft,primary-backup:acknowledge=none,dynamo | Three protocols across three regions
- partial-replication/first-visit | Storing each key in only some regions
## Read scaling
widget: read-scaling
- zab/stale-read
## Failover between clusters
widget: region-failover
- primary-backup/github-2018`,
  quorums: `How many servers does it take to tolerate f faults? The answer is f + 1, 2f + 1 or 3f + 1, depending on how they fail. Test each bound on a real protocol.
## Four properties
- paxos/first-visit
## How many servers?
widget: quorum-sliders
- chain-replication/first-visit | f + 1: a chain with a failure detector
- bracha-broadcast/two-faults | 3f + 1: one Byzantine server too many
## Why some books say 2k + 1 for Byzantine faults
- byzantine-generals/first-visit
## Why clusters are odd
widget: cluster-sizes`,
  flp: `No deterministic consensus protocol can guarantee termination in an asynchronous system if even one server may crash. Play the scheduler and keep a real protocol from deciding.
## You are the scheduler
widget: flp-game
## Why every protocol has such a run
- randomised-consensus/adversary-without-coin | Twenty rounds without a decision
## What FLP does not say
- chandra-toueg/no-detector | Waiting forever for a crashed coordinator
## Three ways around it
- randomised-consensus/adversary-with-coin
- chandra-toueg/suspected-in-turn | A detector that is always wrong
- chandra-toueg/growing-timeouts
- challenge/duelling-proposers | Be the scheduler against Paxos`,
  incidents: `Replay seven published failures from GitHub, Cloudflare, Redis, MongoDB, Elasticsearch, Kafka and HBase, and predict what went wrong.
## GitHub’s 43-second partition (2018)
- primary-backup/github-2018
## Redis Sentinel’s lost writes (2013)
- primary-backup/redis-sentinel
## Kafka’s unclean election (2013)
- primary-backup/kafka-unclean-election
## MongoDB’s stale reads (2015)
- primary-backup/mongodb-stale-reads
## Elasticsearch’s split brain (version 0.19)
- primary-backup/elasticsearch-split-brain
## Cloudflare’s etcd outage (2020)
- raft/cloudflare-2020
## HBase’s paused lock holder
- leases/paused-holder`,
};

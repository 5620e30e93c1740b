/** Challenges on failover, consistency and quorums. */
export const replicationPuzzles = `
# lost-write: Lose an acknowledged write (ends 6 s)
on primary-backup
with by-hand, acknowledge none, failover order, shipDelay 100 ms
100 ms c1 put x=1 to n1 "c1 sends x=1 to the primary, n1. Replication is asynchronous, and a backup takes over if the primary fails. c2 will read x after three seconds."
3 s c2 get x
goal "Lose an acknowledged write with one crash." from 100 ms
win c1 result is ok, c2 result is nothing
allow 1 crash
hint "Use Next and watch which comes first: the reply to c1 or the update to the backups."
hint "Crash the primary after it replies but before it replicates the write. Then run to the end."
par 1
explanation "The primary acknowledged a write that only it had stored, so the new primary has never seen it. If the primary waits for a majority before it replies, and its successor has the most complete log of a majority, every acknowledged write survives."
restore acknowledge majority, failover election
solution step, step, crash n1, finish

# stale-read: Read from a deposed leader (ends 8 s)
on primary-backup
with by-hand, acknowledge majority, failover election
100 ms c1 put x=1 to n1
300 ms "All three servers store x=1. A write needs a majority, but the primary answers reads from its own copy."
goal "Use one network partition to make a read return a stale value." from 300 ms
win not linearizable
allow 1 partition, c1 put x=2, c2 get x
hint "An isolated primary does not know that it has been replaced."
hint "Isolate n1, wait for a new primary and write to it. Read from n1 only after that write has completed."
par 3
explanation "The read began after x=2 was acknowledged, yet it returned 1. This is the CAP trade-off: a server on the minority side must either refuse reads or give up linearizability. Raft’s leader confirms its leadership with a majority before it answers."
solution partition n1, wait 1 s, c1 put x=2 to n2, wait 100 ms, c2 get x to n1, wait 100 ms

# dirty-chain-read: Read ahead of the tail (ends 4 s)
on chain-replication
with by-hand, reads anywhere
0 ms link n2>n3 latency 150 ms
50 ms c1 put x=1 to n1
500 ms "Writes travel from the head, n1, to the tail, n3, over a slow last link. To spread the load, every server answers reads with its newest value."
goal "Violate linearizability without any fault." from 500 ms
win not linearizable
allow 1 c1 put x=2 to n1, c2 get x
hint "A read that overlaps a write may return either value. Two reads in a row may not return the new value and then the old one."
hint "While the write is on its way down the chain, read from the head and then from the tail."
par 3
explanation "The head exposed a write that had not reached the tail. In CRAQ, a server with an uncommitted version first asks the tail which version is committed, so every server can answer linearizable reads."
restore reads apportioned
solution c1 put x=2 to n1, step, c2 get x to n1, wait 100 ms, c2 get x to n3, wait 100 ms

# new-then-old: Read new, then old (ends 5 s)
on abd
with by-hand, nodes 3, writers one, resend 60 s, timeout 60 s
without write-back
0 ms hold, c1 put x=1 to n1 "c1 is writing x=1 through n1. A read asks two of the three replicas, including the one that received it, and returns the newest value."
goal "Make one read return 1 and a later read return nothing."
win not linearizable
allow 1 c2 get x, 1 c3 get x, deliver
hint "Leave the write incomplete, so that only n1 stores it."
hint "Complete one read with a quorum that includes n1. Then start another that uses only n2 and n3."
par 6
explanation "Quorums overlap only with completed writes. A write in progress may be visible to one quorum and not to the next. In ABD, a reader writes the value back to a majority before returning it, so later reads cannot miss it."
restore write-back
solution c2 get x to n2, deliver n2>n1#1, deliver n1>n2#2, c3 get x to n3, deliver n3>n2#1, deliver n2>n3#2

# sloppy-quorum: Miss a write although R + W > N (ends 8 s)
on dynamo
with by-hand, nodes 5
100 ms "Three of the five servers replicate x, and R = W = 2. The quorum is sloppy: a coordinator replaces unreachable replicas with fallback nodes."
goal "Make a read miss a write that has already been acknowledged." from 100 ms
win c1 result is ok, c2 result is nothing, not linearizable
allow 1 partition, 1 c1 put x=1, 1 c2 get x
hint "With fallback nodes, any two servers can form a quorum."
hint "Leave at least two servers on each side. Complete the write on one side, then read on the other."
par 3
explanation "R + W > N guarantees an overlap only if both quorums come from the same N servers. A sloppy quorum gives up that overlap to stay available. With strict quorums, the side with fewer than two replicas fails the request."
restore quorum strict
solution partition n4 n5, c1 put x=1 to n1, wait 1 s, c2 get x to n4, wait 1 s

# deleted-key-returns: Bring a deleted key back (ends 8 s)
on dynamo
with by-hand, nodes 3, antiEntropyEvery 500 ms, quorum strict, handoffEvery 60 s
without tombstones
50 ms c1 put x=1 to n1
120 ms c2 get x to n1
200 ms "All three replicas store x=1. A delete removes the key without leaving a record, and anti-entropy copies missing keys between replicas. Hinted handoff is too slow to help."
goal "Delete x successfully, then make it reappear on a replica that deleted it." from 200 ms
win c2 result is ok, not deleted-stays-deleted
allow 1 partition, 1 heal, 1 c2 delete x
hint "A delete succeeds once two replicas have applied it."
hint "Isolate one replica during the delete, then heal the network."
par 3
explanation "Anti-entropy cannot distinguish a replica that deleted a key from one that never received it. A tombstone records the delete as a newer version, which replaces the old value when the replicas merge."
restore tombstones
solution partition n3, c2 delete x to n1, wait 1 s, heal, wait 1 s
`;

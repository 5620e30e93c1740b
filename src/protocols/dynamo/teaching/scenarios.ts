import { defineStories, fixedLatencies, type StoryWords } from '../../../kit/internal.ts';
import { dynamoParameters, rules } from '../paper.ts';
import { coverage, safety } from '../properties/properties.ts';

/** Presets shared by the stories. */
const storyWords: StoryWords = {
  settings: {
    'by-hand': {
      nodes: 5,
      clients: [{}, {}, {}],
      clientSettings: { attempts: 1, timeoutMicros: 600_000 },
      ...fixedLatencies,
    },
  },
};

/** The library's stories, followed by one per rule. With five nodes, n1, n2 and n3 replicate x. */
export const library = defineStories(
  `
  # playground: Dynamo playground (opens 1.5 s, ends 1 h)
  Three clients use a ring of five nodes with N = 3 and R = W = 2. Crash a replica or partition the network.
  with seed 42, nodes 5, c1 c2 c3 put get on x y every 250 ms to 450 ms
  expect dynamo/no-false-sibling, dynamo/w-have-it

  # first-visit: Dynamo in five minutes (ends 3 s)
  Consistent hashing, sloppy quorums, hinted handoff and vector clocks keep a store writable through crashes and partitions.
  with by-hand, c1 prefers n2, c2 prefers n4, c3 prefers n5
  0 ms                                    "Dynamo is a leaderless key-value store built for availability. It accepts writes during failures and resolves conflicts later."
  100 ms  c1 put x=1 to n1
  105 ms                                   "Consistent hashing maps keys and nodes onto a ring. The next N = 3 nodes clockwise from hash(x) head its preference list: n1, n2 and n3."
  highlight n1, n2, n3
  116 ms                                  "The coordinator, n1, stores x=1 and replicates it. It needs a write quorum of W = 2, including itself. Reads wait for R = 2, so R + W > N."
  highlight n1, n1>n2#1, n1>n3#1
  300 ms  crash n2 n3                      "n2 and n3 crash, leaving only one of the three replicas of x."
  highlight n2, n3
  question "c1 now writes x=2 with W = 2. What happens?" outcome c1 2
  - "It blocks until a second replica recovers" is "no answer" -> "Not quite. A strict quorum would block. Dynamo uses the first N reachable nodes of the preference list."
  - "It succeeds although both replicas are down" is ok -> "Correct. The coordinator uses the next nodes on the ring in place of the crashed replicas."
  310 ms  c1 put x=2 to n1
  385 ms                                  "n1 times out and also sends x=2 to the fallback nodes n4 and n5. This is a sloppy quorum: their copies count towards W."
  highlight n1, n4, n5
  450 ms                                  "The write has succeeded. n4 and n5 each store x=2 with a hint that names the intended replica."
  highlight n4, n5
  600 ms  restart n2 n3                   "n2 and n3 recover with the stale value x=1."
  highlight n2, n3
  795 ms                                  "This is hinted handoff: n4 and n5 deliver x=2 to the recovered replicas. Read repair and anti-entropy fix any copies that hints miss."
  highlight n2, n3, n4, n5
  950 ms  c2 get x to n3
  1.1 s   partition n1 n2 c1 | n3 n4 n5 c2 c3  "Both c1 and c2 have seen x=2. A network partition now separates n3 from the other two replicas."
  highlight n1, n2, n3
  1.2 s   c1 put x=3 to n1, c2 put x=4 to n3 "c1 writes x=3 on one side of the partition while c2 writes x=4 on the other."
  highlight c1, c2
  question "Which writes succeed?" option 3
  - "Only x=3, because it reaches two replicas" -> "Not quite. That is true of a strict quorum. Here n3 reaches W = 2 by using a fallback node."
  - "Neither, because a replica is missing" -> "Not quite. A write needs only W = 2 nodes, and each side has at least two."
  - "Both, because each reaches two nodes" -> "Correct. Each side forms its own sloppy quorum, so Dynamo stays available while its replicas diverge."
  1.5 s                                   "Both writes succeed. Their vector clocks show that they are concurrent: each descends from x=2, but neither descends from the other."
  highlight n1, n3
  1.6 s   heal
  1.685 s                                 "The partition has healed, and hinted handoff is delivering x=4 to the replicas that store x=3."
  highlight n1, n2, n4, n5
  question "Once the replicas have converged, c3 reads x. What does the read return?" outcome c3 1
  - "3, because it reached more replicas" is 3 -> "Not quite. Replicas do not vote. A version is discarded only if another descends from it."
  - "4, because the last writer always wins" is 4 -> "Not quite. Vector clocks track causality, not time, and neither write happened before the other."
  - "Both, because they are concurrent" is "3,4" -> "Correct. Dynamo cannot order concurrent versions, so it lets the application merge them."
  2.4 s   c3 get x to n5
  2.5 s                                   "The read returns both versions, called siblings. The application must merge them, for example by taking the union of two shopping carts."
  highlight c3, n1, n2, n3
  2.6 s   c3 put x=7 to n5
  2.626 s                                 "c3 reconciles the siblings by writing x=7. The write carries the causal context of its read, so it supersedes both."
  highlight c3, n1
  2.75 s                                  "All three replicas now store only x=7. This is eventual consistency: every write was accepted, and the replicas converged afterwards."
  highlight n1, n2, n3
  expect safe, dynamo/hint-kept, dynamo/hint-delivered, dynamo/siblings-read, dynamo/siblings-settled
  afterwards "See also “Hinted handoff”, or choose a strict quorum in Setup (S) to see which writes stop succeeding."

  # hint-comes-home: Hinted handoff (opens 90 ms, ends 1.5 s)
  A fallback node stores a write for a crashed replica and delivers it when the replica recovers.
  with by-hand, W 3
  0 ms                                    "The replicas of x are n1, n2 and n3. With W = 3, three nodes must store every write."
  highlight n1, n2, n3
  100 ms  crash n2                         "n2 crashes, so only two replicas of x are reachable."
  highlight n2
  200 ms  c1 put x=1 to n1                "c1 sends x=1 to the coordinator, n1, which has not yet detected the crash."
  highlight c1, n1
  275 ms                                  "n2 has not replied, so n1 sends x=1 to n4, the next node on the ring. A hint says that this copy belongs to n2."
  highlight n1, n4
  400 ms                                  "The write has succeeded, because the copy on the fallback node n4 counts towards W = 3."
  highlight n1, n3, n4
  600 ms  restart n2                      "n2 recovers, but it has missed the write of x."
  highlight n2
  685 ms                                  "n4 retries the handoff periodically. Now that n2 is running, the hinted write gets through."
  highlight n4, n2
  900 ms                                  "n2 has acknowledged x=1, so n4 has deleted its copy. The key is back on its three usual replicas."
  highlight n4, n2
  expect safe, dynamo/hint-kept, dynamo/hint-delivered

  # read-repair: Read repair (opens 90 ms, ends 390 ms)
  A replica misses a write. The next read detects its stale version and updates it.
  with nodes 5, clients 2, latency 10 ms, disks 1 ms, answerWithin 500 ms
  10 ms   c1 put x=1 to n1
  100 ms  c1 put x=2 to n1                "All three replicas store x=1. c1 now overwrites it with x=2, using N = 3 and R = W = 2."
  highlight c1, n1
  116 ms  drop write from n1 to n3
  150 ms                                  "The write succeeded on n1 and n2, but the message to n3 was lost. n1 has not timed out yet, so n3 still stores x=1."
  highlight n3
  220 ms  c2 get x to n2
  245 ms                                  "c2 reads x through n2. The replies disagree: n1 returns x=2, while n3 returns x=1."
  highlight n1, n2, n3
  question "What does the coordinator, n2, do?" option 2
  - "It returns both values as siblings" -> "Not quite. Only concurrent versions are siblings. The vector clocks show that x=2 supersedes x=1."
  - "It returns x=2 and sends that value to n3" -> "Correct. The replies reveal that n3 is stale, and n2 already has the version that it needs."
  - "It reports that the read failed" -> "Not quite. A read needs R replies, but they do not have to match."
  255 ms                                  "n2 returns x=2 to the client and also sends it to the stale replica. This is read repair, and the client does not wait for it."
  highlight n2, n3
  300 ms                                  "All three replicas now store x=2. Read repair fixes only keys that are read, so Dynamo also runs anti-entropy in the background."
  highlight n3
  expect safe, dynamo/read-repaired, not dynamo/hint-delivered

  # removed-item-returns: The shopping cart anomaly (opens 250 ms, ends 2.2 s)
  Merging concurrent carts by set union never loses an added item, but it can restore a removed one.
  with by-hand, c1 prefers n2, c2 prefers n5, c3 prefers n4
  100 ms  c1 put cart=book+pen to n2
  200 ms  c2 get cart to n4               "A shopping cart contains a book and a pen. c1 has written it, and c2 reads it."
  highlight c1, c2
  300 ms  partition n2 n3 c1 | n1 n4 n5 c2 c3  "A network partition separates the two clients. Both can still update the cart."
  400 ms  c1 put cart=book to n2          "c1 removes the pen and writes a cart that contains only the book."
  highlight c1, n2
  500 ms  c2 put cart=book+pen+cup to n4  "Concurrently, c2 adds a cup to its copy of the cart, which still contains the pen."
  highlight c2, n4
  900 ms  heal                            "The partition heals. The two carts are concurrent versions, so the replicas will keep both."
  1.6 s   c3 get cart to n4               "c3 reads the cart, which now has two siblings to reconcile."
  highlight c3, n4
  question "c3 merges the siblings, and knows only their contents. What is in the merged cart?" option 2
  - "The book and the cup, without the pen" -> "Not quite. c3 cannot tell whether one client removed the pen or the other added it."
  - "The book and the cup, with the pen" -> "Correct. The union keeps every item that is in either sibling, including the pen."
  1.7 s   c3 put cart=book+cup+pen to n4
  1.8 s   c1 get cart to n2
  1.9 s                                   "c3 has written the union of the carts, so c1 finds the pen that it removed. To merge removals correctly, the cart must record them."
  highlight c1
  expect safe, no-lost-writes, dynamo/siblings-settled
  afterwards "Next, see “Sloppy quorums need not overlap”. Quorate 1.0 told this story on other replicas, as “The shopping cart in letters”."

  # cart-in-letters: The shopping cart in letters (opens 250 ms, ends 2.2 s)
  The shopping cart anomaly as Quorate 1.0 showed it, on the key x and the replicas n1, n2 and n3.
  with by-hand, c1 prefers n2, c2 prefers n4, c3 prefers n5
  100 ms  c1 put x=bp to n1
  200 ms  c2 get x to n3                  "The key x is a shopping cart that contains a book (b) and a pen (p). c1 has written it, and c2 reads it."
  highlight c1, c2
  300 ms  partition n1 n2 c1 | n3 n4 n5 c2 c3  "A network partition separates the two clients. Both can still update the cart."
  400 ms  c1 put x=b to n1                "c1 removes the pen and writes a cart that contains only the book."
  highlight c1, n1
  500 ms  c2 put x=bpc to n3              "Concurrently, c2 adds a cup (c) to its copy of the cart, which still contains the pen."
  highlight c2, n3
  900 ms  heal                            "The partition heals. The two carts are concurrent versions, so the replicas will keep both."
  1.6 s   c3 get x to n3                  "c3 reads the cart, which now has two siblings to reconcile."
  highlight c3, n3
  question "c3 merges the siblings without losing any added item. What is in the merged cart?" option 2
  - "The book and the cup, without the pen" -> "Not quite. c3 cannot tell whether one client removed the pen or the other added it."
  - "The book and the cup, with the pen" -> "Correct. The union keeps every item that is in either sibling, including the pen."
  1.7 s   c3 put x=bcp to n3
  1.9 s                                   "The removed pen has reappeared. To merge removals correctly, the cart must record them, as an observed-remove set does."
  highlight n1, n2, n3
  expect safe, no-lost-writes, dynamo/siblings-settled

  # sloppy-is-not-a-quorum: Sloppy quorums need not overlap (opens 90 ms, ends 1.5 s)
  R + W > N makes reads overlap writes only if both use the same N nodes.
  with by-hand, c1 prefers n2, c2 prefers n4, c3 prefers n5
  0 ms                                    "The replicas of x are n1, n2 and n3. With R = W = 2, any strict read quorum overlaps any strict write quorum."
  highlight n1, n2, n3
  50 ms   partition n1 n2 n3 c1 | n4 n5 c2     "A network partition separates n4 and n5 from all three replicas of x."
  100 ms  c1 put x=1 to n1                "c1 writes x=1 on the side that has the replicas."
  highlight c1, n1
  200 ms  c2 put x=2 to n4                "Later, c2 writes x=2 through n4, which cannot reach any replica of x."
  highlight c2, n4
  600 ms                                  "The fallback nodes n4 and n5 have stored x=2. They form a sloppy quorum of W = 2, so the write has succeeded."
  highlight n4, n5
  700 ms  c1 get x to n2, c2 get x to n5  "Both writes are complete. Each client now reads x on its own side of the partition."
  highlight c1, c2
  900 ms                                  "c1 reads the stale value 1, while c2 reads 2. Despite R + W > N, c1’s read quorum shares no node with the latest write quorum."
  highlight c1, c2
  expect safe, not linearizable

  # open-write-seen: Quorums are not linearizable (opens 15 ms, ends 600 ms)
  During an incomplete write, one read returns the new value and a later read misses it, although R + W > N.
  with by-hand, nodes 3, readRepair never, answerWithin 400 ms
  0 ms                                    "Three replicas use R = W = 2, with read repair disabled. c1 is about to write x=1."
  20 ms   c1 put x=1 to n1
  32 ms   drop n1>n2#1, drop n1>n3#1      "n1 stores x=1, but its messages to the other replicas are lost. The write remains incomplete."
  highlight n1
  40 ms   cut n1<>n3
  50 ms   c2 get x to n1
  100 ms                                  "c2 has read from the quorum of n1 and n2. It received the new value, x=1, which only n1 stores."
  highlight c2, n1
  200 ms  c3 get x to n3                  "After c2’s read has finished, c3 reads through n3, which cannot reach n1."
  highlight c3, n3
  300 ms                                  "The quorum of n2 and n3 returns no value. This violates linearizability, because an earlier read already returned x=1."
  highlight c3, n2, n3
  expect safe, not linearizable, sequential, monotonic-reads
  afterwards "In Setup (S), make read repair happen before replying. c2’s read then writes x=1 back to a quorum, as ABD does."

  # last-writer-wins: Last writer wins loses a write (opens 50 ms, ends 1.6 s)
  Keeping only the highest timestamp avoids siblings, but silently discards acknowledged writes.
  with by-hand, versions lww
  0 ms    clock n3 rate 0.5               "Under last writer wins, replicas keep only the version with the highest timestamp. The clock of n3 runs at half speed."
  highlight n3
  100 ms  partition n1 n2 c1 | n3 n4 n5 c2 c3  "A network partition separates n3 from the other replicas of x."
  300 ms  c1 put x=1 to n1                "c1 writes x=1 through n1, whose clock is correct."
  highlight c1, n1
  400 ms  c2 put x=2 to n3                "100 ms later, c2 writes x=2 through n3. The slow clock gives this newer write a lower timestamp."
  highlight c2, n3
  700 ms  heal                            "Both writes have been acknowledged. The partition heals, and timestamps will resolve the conflict."
  1.4 s   c3 get x to n3                  "The replicas have converged on the version with the higher timestamp. c3 now reads x."
  highlight c3, n3
  1.5 s                                   "The read returns x=1. The later write, x=2, was acknowledged and then silently discarded."
  highlight n1, n2, n3
  expect not no-lost-writes, not dynamo/only-what-was-read-goes

  # clock-skew: Clock skew loses an update (opens 90 ms, ends 900 ms)
  With plain wall-clock timestamps, as in Cassandra, a later write can lose to an earlier one even though R + W > N.
  with by-hand, versions lww, quorum strict
  without dynamo/stamp-after-seen
  0 ms    clock n2 rate 0.1               "The clock of n2 runs slow. Each coordinator timestamps writes with its own clock, and the highest timestamp wins."
  highlight n2
  100 ms  c1 put x=1 to n1                "c1 writes x=1 through n1, whose clock is correct."
  highlight c1, n1
  300 ms  c1 put x=2 to n2                "After x=1 is acknowledged, c1 writes x=2 through n2. The slow clock gives it a lower timestamp."
  highlight c1, n2
  500 ms  c1 get x to n3                  "Both writes were acknowledged. c1 now reads x from a quorum."
  question "Which value does the read return?" option 2
  - "x=2, because the quorums overlap" -> "Not quite. The quorums overlap, but every replica keeps the value with the higher timestamp."
  - "x=1, because its timestamp is higher" -> "Correct. Last writer wins orders writes by timestamp, not by when they happened."
  600 ms                                  "The read returns x=1. Clock skew lost an acknowledged update without any crash, partition or concurrent write."
  highlight c1
  expect not linearizable, not no-lost-writes

  # siblings-explode: Sibling explosion (opens 90 ms, ends 1.2 s)
  With one version vector per key, two clients that write alternately add a sibling with every write.
  with by-hand, versions vector
  0 ms                                    "In this run, all siblings of a key share one version vector, with no record of which write created each."
  100 ms  c1 put x=1 to n1, c2 get y to n4
  200 ms  c2 put x=2 to n1                "c2 writes x=2 without having read x=1. The writes are concurrent, so both will be kept."
  highlight n1
  300 ms  c1 put x=3 to n1                "c1 writes x=3 to replace its own x=1. Its context does not cover the whole vector, so n1 cannot safely discard either sibling."
  highlight n1
  400 ms  c2 put x=4 to n1
  500 ms  c1 put x=5 to n1
  600 ms  c2 put x=6 to n1
  700 ms                                  "Six writes have left six siblings. A dotted version vector would keep only two: the latest write of each client."
  highlight n1, n2, n3
  expect not dynamo/no-false-sibling
  afterwards "Choose dotted version vectors in Setup (S) and replay the story."

  # zombie: Expired tombstones resurrect data (opens 90 ms, ends 1.8 s)
  A replica that is unreachable for longer than the tombstone grace period brings a deleted value back.
  with by-hand, tombstoneGrace 300 ms, antiEntropyEvery 100 ms
  0 ms                                    "A delete writes a marker called a tombstone. To reclaim space, these nodes discard tombstones after 300 ms."
  100 ms  c1 put x=1 to n1
  200 ms  partition n3 | n1 n2 n4 n5 c1 c2 c3  "All three replicas store x=1 when a network partition isolates n3."
  highlight n3
  300 ms  c1 delete x to n1               "c1 deletes x. The tombstone will reach n1 and n2, but not n3."
  highlight c1, n1
  1.2 s                                   "The grace period has passed. n1 and n2 have discarded the tombstone and have no record of the delete."
  highlight n1, n2
  1.3 s   heal                            "The partition heals. To anti-entropy, the old x=1 on n3 looks like a write that the other replicas missed."
  highlight n3
  1.7 s                                   "Anti-entropy has restored the deleted value. Tombstones must be kept for longer than any replica stays unreachable."
  highlight n1, n2
  expect not dynamo/deleted-stays-deleted

  # how-stale: Stale reads with R = W = 1 (opens 90 ms, ends 700 ms)
  Partial quorums minimise latency, but a read can miss a completed write.
  with by-hand, nodes 3, R 1, W 1, readFrom justR, answerWithin 400 ms
  0 ms    link n1>n3 latency 200 ms       "With R = W = 1 and N = 3, each operation waits for a single replica. Messages from n1 to n3 take 200 ms."
  highlight n1, n3
  100 ms  c1 put x=1 to n1
  130 ms                                  "The write of x=1 has been acknowledged, and replication continues in the background."
  highlight c1, n1>n3#1
  question "c2 now reads x through n3. What does the read return?" outcome c2 1
  - "1, because the write was acknowledged" is 1 -> "Not quite. With W = 1, a complete write may be on only one replica. It has not reached n3."
  - "Nothing, because n3 has not received it yet" is nothing -> "Correct. With R = 1, n3 replies from its own copy, and the write is still in flight."
  140 ms  c2 get x to n3
  170 ms                                  "The read returns no value. Because R + W ≤ N, a read quorum can miss a completed write."
  highlight c2, n3
  340 ms  c2 get x to n3
  370 ms                                  "A second read, 200 ms later, returns x=1. Stale reads become less likely as a write has time to propagate."
  highlight c2, n3
  expect safe, not linearizable
  afterwards "Set the read quorum to 3 in Setup (S). The first read then returns 1, but waits for the slowest replica."

  # Two virtual nodes on one machine (ends 600 ms)
  with by-hand, nodes 3, virtualNodes 3
  without dynamo/distinct-servers would violate dynamo/w-have-it
  0 ms                                    "The three tokens clockwise from hash(y) belong to n1, n2 and n1 again."
  100 ms  c1 put y=1 to n1                "c1 writes y=1. Unless the preference list skips duplicates, n1 counts twice towards W = 2."

  # Crash before the disk write (ends 900 ms)
  with by-hand, disks 60 ms, answerWithin 300 ms
  without dynamo/store-first would violate linearizable
  0 ms                                    "Each disk write takes 60 ms, and a crash during that time loses it."
  100 ms  c1 put x=1 to n1
  175 ms  crash n2 n3                      "n2 and n3 crash before x=1 is on their disks."
  200 ms  crash n1
  300 ms  restart n2 n3
  400 ms  c2 get x to n2                  "c2 reads from n2 and n3, which lack x=1. That is safe only if the write was never acknowledged."

  # A delayed write arrives out of order (ends 700 ms)
  with by-hand, answerWithin 500 ms
  without dynamo/replace-only-older would violate dynamo/only-what-was-read-goes
  100 ms  c1 put x=1 to n1
  112 ms  delay n1>n3#1 by 300 ms         "The message that carries x=1 to n3 is delayed by 300 ms."
  200 ms  c1 put x=2 to n1                "c1 overwrites x=1 with x=2 while the old message is still in flight."
  450 ms                                  "x=1 has reached n3 after x=2. Only the vector clocks show that it is obsolete."

  # A false sibling (ends 600 ms)
  with by-hand
  without dynamo/dots would violate dynamo/no-false-sibling
  100 ms  c1 put x=1 to n1
  200 ms  c2 put x=2 to n1                "c2 writes x=2 without having read x=1, so the two versions become siblings."
  300 ms  c1 put x=3 to n1                "c1 overwrites its own x=1. n1 needs dots to tell which sibling the write supersedes."

  # A sibling that was never replicated (ends 500 ms)
  with by-hand, W 1, answerWithin 300 ms
  without dynamo/send-siblings would violate dynamo/only-what-was-read-goes
  100 ms  c1 put x=1 to n1
  112 ms  drop n1>n2#1, drop n1>n3#1      "Both replication messages are lost, so only n1 stores x=1."
  150 ms  c2 put x=2 to n1                "c2 writes the sibling x=2. The version vector that n1 replicates covers both writes."
  200 ms  c3 get x to n1                  "A read merges the copies. If a replica’s vector covers x=1 but the value is absent, x=1 looks superseded."

  # Too few replicas for a write quorum (ends 4 s)
  with by-hand, W 3, timeout 5 s
  without dynamo/stand-in would violate dynamo/somebody-can-be-served
  100 ms  crash n2
  200 ms  c1 put x=1 to n1                "One of the three replicas is down, so a write with W = 3 needs a fallback node."

  # A lost handoff (ends 1.5 s)
  with by-hand, W 1, answerWithin 30 ms
  without dynamo/keep-hints would violate no-lost-writes
  50 ms   partition n4 c1 | n1 n2 n3 n5 c2
  100 ms  c1 put x=1 to n4                "c1 writes through the isolated n4. With W = 1, the hints on n4 will be the only copies of x=1."
  900 ms  heal
  1.3 s   c2 get x to n2                  "c2 reads x after the partition heals. The write survives only if n4 kept retrying the handoff."

  # A stale replica without a hint (ends 3 s)
  with by-hand, antiEntropyEvery 100 ms
  without dynamo/anti-entropy would violate dynamo/homes-agree
  100 ms  c1 put x=1 to n1
  112 ms  drop n1>n3#1                    "The message that carries x=1 to n3 is lost."
  145 ms  crash n1                         "The coordinator crashes before its timeout, so no hint is created for n3."
  300 ms  restart n1                      "With no hint and no reads, only anti-entropy can bring x=1 to n3."

  # A replica misses a delete (ends 1.2 s)
  with by-hand, handoffEvery 10 s, antiEntropyEvery 100 ms
  without dynamo/tombstones would violate dynamo/deleted-stays-deleted
  50 ms   c1 put x=1 to n1
  200 ms  partition n3 | n1 n2 n4 n5 c1 c2 c3
  250 ms  c1 delete x to n1               "c1 deletes x while the replica n3 is isolated."
  600 ms  heal                            "The partition heals. Only a tombstone can stop anti-entropy from copying x=1 back from n3."

  # Counter reuse after disk loss (ends 600 ms)
  with by-hand
  without dynamo/new-name would violate dynamo/one-dot-one-value
  100 ms  c1 put x=1 to n1
  200 ms  crash n1
  210 ms  wipe n1                         "n1 loses its disk, including its write counter. Under the same ID, its next write would reuse the dot of x=1."
  300 ms  restart n1
  310 ms  c2 put x=2 to n1

  # A coordinator with a slow clock (ends 700 ms)
  with by-hand, versions lww
  without dynamo/stamp-after-seen would violate no-lost-writes
  0 ms    clock n1 rate 0.2               "The clock of n1 runs at a fifth of the correct speed."
  100 ms  c1 put x=1 to n2
  200 ms  c2 put x=2 to n1                "c2 writes x=2 through n1, whose clock is still behind the timestamp of x=1."
  300 ms  c3 get x to n3                  "c3 reads x. It sees x=2 only if n1 chose a timestamp above that of x=1."
  `,
  {
    id: 'dynamo',
    monitors: [...safety, ...coverage],
    parameters: dynamoParameters,
    rules,
    storyWords,
  },
);

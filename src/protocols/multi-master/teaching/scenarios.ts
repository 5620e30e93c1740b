import { defineStories, fixedLatencies, type StoryWords } from '../../../kit/internal.ts';
import { multiMasterParameters, rules } from '../paper.ts';
import { monitors } from '../properties.ts';

/** Presets shared by the stories. */
const storyWords: StoryWords = {
  settings: {
    'by-hand': {
      nodes: 3,
      clients: [{}, {}],
      ...fixedLatencies,
    },
  },
};

/** The library stories, followed by a counterexample for each rule. */
export const library = defineStories(
  `
  # playground: Multi-master playground (opens 1.5 s, ends 1 h)
  Two masters accept writes independently. Partition them to create conflicting writes.
  with seed 42, nodes 3, c1 c2 put put get on x y every 350 ms to 650 ms
  expect multi-master/write-answered, multi-master/same-writes-same-state

  # first-visit: Multi-master in five minutes (ends 2 s)
  Two masters accept conflicting writes during a network partition and reconcile them after it heals.
  with by-hand, conflicts last-writer-wins
  0 ms                                    "In multi-master replication, several replicas accept writes. Here n1 and n2 are masters, and n3 is a read-only replica."
  highlight n1, n2
  100 ms  c1 put x=0 to n1                "c1 sends the write x=0 to the master n1."
  highlight c1, n1
  200 ms                                  "n1 has replicated x=0 asynchronously. Each version carries a timestamp and a version vector, which counts the writes seen from each server."
  300 ms  partition n1 c1 | n2 n3 c2      "A network partition separates n1 and c1 from the other nodes. Each side has one master."
  highlight n1, c1
  question "c2 will send the write x=2 to n2. What happens?" outcome c2 1
  - "n2 accepts it without asking n1" is ok -> "Correct. A master commits locally, so both sides remain available during the partition."
  - "n2 rejects it, as n1 is unreachable" is fail -> "Not quite. n2 needs neither a lock nor approval from the other master, so it accepts the write."
  - "n2 delays it until the heal" is "no answer" -> "Not quite. That would happen with synchronous replication. Here a master replies without waiting for any other replica."
  400 ms  c1 put x=1 to n1
  450 ms  c2 put x=2 to n2
  480 ms                                  "Both sides stay available: n1 has acknowledged x=1, and n2 has acknowledged x=2. These are concurrent writes, since neither master saw the other’s."
  highlight n1, n2
  800 ms  heal                            "The partition heals. Replicas periodically exchange their state to repair missed updates, a process called anti-entropy."
  question "Conflicts are resolved by last writer wins. What will n1 hold after anti-entropy?" value n1 at 1.25 s
  - "x=1, its own write" is "x=1" -> "Not quite. If each master preferred its own write, the replicas would never converge. x=1 has the lower timestamp and loses."
  - "x=2, the later write" is "x=2" -> "Correct. x=2 has the higher timestamp, so every replica chooses it."
  - "Both, as two siblings" is "x=1,2" -> "Not quite. Keeping concurrent versions as siblings is a different policy. Last writer wins keeps only one."
  1.25 s                                  "Anti-entropy has revealed the conflict. Under last writer wins, every replica keeps x=2 because it has the higher timestamp."
  highlight n1
  1.7 s   c1 get x to n1                  "c1 reads x from n1, the master that acknowledged its write x=1."
  highlight c1
  question "Will the reply tell c1 about the conflict?" outcome c1 3
  - "Yes: it lists x=1 as a losing write" is 1 -> "Not quite. Last writer wins keeps no record of the losing write, so n1 has no conflict to report."
  - "No: it contains only the winner" is 2 -> "Correct. Conflict resolution replaced x=1 at every replica, without notifying c1."
  1.75 s                                  "c1 reads x=2. The replicas have converged, but x=1 was discarded for a write that never saw it: a lost update."
  highlight c1
  1.9 s                                   "Multi-master replication stays available during a partition, but offers only eventual consistency. The CAP theorem rules out linearizability here."
  expect not multi-master/acknowledged-writes-kept, multi-master/conflict-found, multi-master/converged-again
  afterwards "Open “Keeping both versions” to see the same conflict handled without losing a write."

  # last-writer-wins: Last writer wins (opens 290 ms, ends 2 s)
  Two partitioned masters write the same key. Resolving the conflict by timestamp discards an acknowledged write.
  with by-hand, conflicts last-writer-wins
  without multi-master/anti-entropy would violate multi-master/converged-again
  0 ms                                    "The masters n1 and n2 each acknowledge writes immediately and replicate them asynchronously."
  100 ms  c1 put x=0 to n1
  300 ms  partition n1 c1 | n2 n3 c2      "A network partition separates n1 and c1 from the other nodes. Each side has one master."
  400 ms  c1 put x=1 to n1
  450 ms  c2 put x=2 to n2
  471 ms                                  "n1 has acknowledged x=1 and n2 has acknowledged x=2. Neither update can cross the partition."
  550 ms  c1 get x to n1
  600 ms  c2 get x to n3
  620 ms                                  "The two sides have diverged: c1 reads x=1, while c2 reads x=2."
  800 ms  heal                            "The partition heals. The lost messages are not retransmitted, so only anti-entropy can reconcile the replicas."
  1.25 s                                  "Anti-entropy reveals the conflict. Last writer wins keeps x=2, which has the higher timestamp, and discards x=1."
  1.7 s   c1 get x to n1                  "The replicas have converged on x=2. c1 is never told that its acknowledged write was discarded."
  1.75 s  c2 get x to n2
  expect multi-master/conflict-found, not multi-master/acknowledged-writes-kept
  expect multi-master/same-writes-same-state, multi-master/converged-again, not linearizable

  # keep-both: Keeping both versions (opens 290 ms, ends 2.4 s)
  Version vectors detect concurrent writes. Replicas keep both as siblings until a later write replaces them.
  with by-hand, conflicts keep-both
  0 ms                                    "The masters n1 and n2 tag each write with a version vector, which counts the writes that they have seen from each server."
  100 ms  c1 put x=0 to n1
  300 ms  partition n1 c1 | n2 n3 c2      "A network partition separates n1 and c1 from the other nodes. Each side has one master."
  400 ms  c1 put x=1 to n1
  450 ms  c2 put x=2 to n2
  471 ms                                  "n1 has accepted x=1 and n2 has accepted x=2. These are concurrent writes, since neither master saw the other’s."
  550 ms  c1 get x to n1
  600 ms  c2 get x to n3
  800 ms  heal                            "The partition heals, so anti-entropy can bring the two versions together."
  1.3 s                                   "Neither version vector, [2, 0, 0] or [1, 1, 0], dominates the other. Every replica therefore keeps both versions as siblings."
  1.7 s   c1 get x to n1
  1.715 s                                 "A read returns both siblings, 1 and 2. The application must decide how to merge them."
  1.75 s  c2 get x to n2
  1.9 s   c2 put x=3 to n2
  1.922 s                                 "c2 resolves the conflict by writing x=3. Its version vector [2, 2, 0] dominates both siblings, so it replaces them."
  2.1 s   c1 get x to n1
  expect multi-master/conflict-found, multi-master/conflict-shown
  expect multi-master/acknowledged-writes-kept, multi-master/same-writes-same-state
  expect multi-master/converged-again

  # crossing-writes: A conflict without a partition (opens 90 ms, ends 500 ms)
  Two writes conflict whenever the second is accepted before the first has been replicated.
  with by-hand
  0 ms                                    "The network is healthy, and every message takes 10 ms."
  100 ms  c1 put x=1 to n1
  105 ms  c2 put x=2 to n2
  118 ms                                  "n2 has accepted x=2 while n1’s update x=1 is still in flight, so the two writes are concurrent."
  126 ms                                  "Both updates have arrived. Every replica keeps x=2 because it has the higher timestamp."
  300 ms  c1 get x to n1, c2 get x to n2  "x=1 was acknowledged, but a master that had not seen it overwrote it. Ordinary network delay is enough to cause a lost update."
  expect multi-master/conflict-found, multi-master/converged-again
  expect not multi-master/acknowledged-writes-kept

  # slow-clock: A slow clock loses a write (opens 990 ms, ends 1.6 s)
  With timestamps from physical clocks, a later write can lose to the value that it should replace.
  with by-hand
  without multi-master/stamp-after-seen
  0 ms                                    "The masters take timestamps from their physical clocks, and n2’s clock runs at a fifth of the correct rate."
  10 ms   clock n2 rate 0.2
  1 s     c1 put x=1 to n1                "c1 sends x=1 to n1, whose clock is correct."
  1.2 s   c2 put x=2 to n2                "c2 sends x=2 to n2, which already holds x=1. The write x=1 therefore happens before x=2."
  1.215 s                                 "n2’s slow clock gives x=2 a lower timestamp than x=1. Under last writer wins, n2 acknowledges x=2 but immediately discards it."
  highlight n2
  1.4 s   c2 get x to n2
  1.421 s                                 "c2 reads x=1 from the master that has just acknowledged its write x=2. This violates read your writes."
  expect not multi-master/acknowledged-writes-kept, not no-lost-writes

  # slow-clock-mended: Timestamps that respect causality (opens 990 ms, ends 1.6 s)
  Lamport’s clock rule orders a write after every write that its master has seen, even if the master’s clock is slow.
  with by-hand
  without multi-master/stamp-after-seen would violate multi-master/acknowledged-writes-kept
  0 ms                                    "n2’s physical clock runs at a fifth of the correct rate."
  10 ms   clock n2 rate 0.2
  1 s     c1 put x=1 to n1                "c1 sends x=1 to n1, whose clock is correct."
  1.2 s   c2 put x=2 to n2                "c2 sends x=2 to n2, which already holds x=1. The write x=1 therefore happens before x=2."
  1.215 s                                 "n2 gives x=2 a timestamp just above the highest that it has seen. Combining physical time with this rule gives a hybrid logical clock."
  1.4 s   c2 get x to n2
  1.421 s                                 "c2 reads its own write, x=2. The timestamps respect causality despite the slow clock."
  expect multi-master/acknowledged-writes-kept, linearizable

  # Equal timestamps (ends 400 ms)
  with by-hand
  without multi-master/break-ties would violate multi-master/same-writes-same-state
  100 ms  c1 put x=1 to n1, c2 put x=2 to n2  "Both masters will accept a write of x in the same microsecond, so timestamps alone cannot order the writes."

  # Replying from memory (ends 500 ms)
  with by-hand, disks 50 ms
  without multi-master/store-before-answering would violate multi-master/acknowledged-writes-kept
  0 ms                                    "A disk write takes 50 ms, and n1 is about to lose its links to the other replicas."
  90 ms   cut n1>n2 n1>n3
  100 ms  c1 put x=1 to n1
  140 ms  crash n1                        "n1 crashes before x=1 reaches its disk or another replica."
  300 ms  restart n1                      "n1 restarts without x=1. If it acknowledged the write before the crash, durability is violated."

  # A retry at the other master (ends 700 ms)
  with by-hand, timeout 300 ms
  without multi-master/write-once would violate multi-master/written-once
  90 ms   cut n1>c1                       "The link from n1 to c1 fails, so c1’s requests arrive but the replies are lost."
  100 ms  c1 put x=1 to n1
  250 ms  c2 put x=2 to n2                "c2 overwrites x=1 with x=2."
  400 ms                                  "c1 times out and retries x=1 at n2. Treating the retry as a new write would undo x=2."
  `,
  {
    id: 'multi-master',
    monitors,
    parameters: multiMasterParameters,
    rules,
    storyWords,
  },
);

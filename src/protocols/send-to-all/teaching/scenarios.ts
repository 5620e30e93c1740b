import { defineStories, fixedLatencies, type StoryWords } from '../../../kit/internal.ts';
import { rules, sendToAllParameters } from '../paper.ts';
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
  # playground: Send to all playground (opens 1.5 s, ends 1 h)
  Three replicas execute writes in the order of arrival. Concurrent writes occasionally make them diverge.
  with seed 42, nodes 3, c1 c2 put append get on x y every 350 ms to 650 ms
  expect send-to-all/write-answered, send-to-all/agreement

  # first-visit: Send to all in four minutes (ends 1.4 s)
  Why broadcasting every write is not enough: replicas also need reliable delivery and a common order.
  with by-hand
  0 ms                                    "The simplest form of replication: any replica accepts a write, executes it and broadcasts it to the others."
  100 ms  c1 put x=1 to n1                "c1 sends the write x=1 to the replica n1."
  highlight c1, n1
  116 ms                                  "n1 has executed x=1. It relays the write to n2 and n3, and replies to c1 without waiting for them."
  highlight n1, n2, n3
  200 ms                                  "All replicas hold x=1. Deterministic replicas that execute the same sequence of writes reach the same state: this is state machine replication."
  300 ms  c1 put x=2 to n1, c2 put x=3 to n3  "Two clients issue concurrent writes, which overlap in time: c1 sends x=2 to n1, and c2 sends x=3 to n3."
  highlight c1, c2
  question "Will all replicas hold the same value once both writes have been delivered?" agree at 322 ms
  - "Yes, because each of them executes both writes" is yes -> "The writes do not commute. n1 and n3 execute them in opposite orders and end with different values."
  - "No, because they execute them in different orders" is no -> "n1 and n3 each execute their own client’s write first, and then overwrite it with the other."
  322 ms                                  "Every replica has executed both writes, but n1 executed x=2 first and n3 executed x=3 first."
  500 ms                                  "The replicas have diverged: n1 holds x=3 and n3 holds x=2. No node or link failed, and the protocol cannot detect the difference."
  highlight n1, n3
  600 ms  c1 put x=4 to n1
  612 ms                                  "n1 executes another write, x=4, and relays it to n2 and n3."
  highlight n1
  615 ms  drop n1>n3#3                    "The protocol uses best-effort broadcast, and the network loses the message to n3."
  highlight n3, n1<>n3
  question "Will n3 eventually hold x=4?" option 2
  - "Yes, n1 retransmits the write" -> "Replicas send no acknowledgements, so n1 cannot tell that the message was lost."
  - "No, n1 sends it only once" -> "Best-effort broadcast sends each message once and does not recover from a loss."
  618 ms                                  "The other copy of x=4 is still on its way to n2. Later, c2 will read x twice: first from n2, then from n3."
  highlight c2, n2, n3
  question "c2’s first read will return 4. Will its second read also return 4?" outcome c2 3
  - "Yes, n3 catches up before it answers" is 4 -> "A read carries no record of what the client has seen, so n3 answers from its own state."
  - "No, n3 answers from its own older state" is 2 -> "n3 will return 2. Seeing an older value after a newer one violates monotonic reads."
  900 ms                                  "n1 and n2 have executed x=4, but n3 never will. Reliable broadcast would guarantee that every correct replica receives it."
  highlight n3
  950 ms  c2 get x to n2
  1 s                                     "c2 has read x=4 from n2. It will send its next read to n3."
  highlight c2, n3
  1.05 s  c2 get x to n3
  1.1 s                                   "c2 has read 4 and then the older value 2. Consistent replicas need every write delivered in the same order, which total order broadcast guarantees."
  expect not send-to-all/order, not send-to-all/replicas-agree, not send-to-all/agreement
  afterwards "Open “Nondeterministic operations” to see replicas diverge even with agreement and order."

  # one-writer: A single writer (opens 90 ms, ends 500 ms)
  With one writer and no lost or reordered messages, the replicas stay consistent.
  with by-hand
  0 ms                                    "The replica that receives a write executes it and relays it to the other replicas."
  100 ms  c1 put x=1 to n1
  111 ms                                  "n1 relays x=1 and replies to c1 without waiting for n2 or n3."
  200 ms  c1 put x=2 to n1
  300 ms  c2 get x to n3                  "c2 reads from n3, which has executed the same writes as n1 in the same order."
  expect safe, linearizable

  # two-writers: Two writers, two orders (opens 90 ms, ends 600 ms)
  Replicas execute two concurrent writes in different orders and diverge.
  with by-hand
  0 ms                                    "Two clients are about to write the same key at different replicas."
  100 ms  c1 put x=1 to n1, c2 put x=2 to n3
  115 ms                                  "n1 has executed x=1 and n3 has executed x=2. Each relays its write to the others."
  121 ms                                  "n1 executes x=1 and then x=2, while n3 executes them in the opposite order."
  300 ms  c1 get x to n1, c2 get x to n3
  320 ms                                  "c1 reads x=2 from n1, but c2 reads x=1 from n3. The replicas have diverged, and the protocol never reconciles them."
  400 ms  c2 get x to n1
  expect send-to-all/agreement, not send-to-all/order, not send-to-all/replicas-agree
  expect not linearizable

  # lost-relay: A lost message (opens 190 ms, ends 600 ms)
  One replica misses a write and serves stale reads from then on.
  with by-hand
  0 ms                                    "A single client writes to n1, so there are no concurrent writes to order."
  100 ms  c1 put x=1 to n1
  200 ms  c1 put x=2 to n1
  211 ms                                  "n1 relays x=2 to the other replicas and acknowledges it to c1."
  215 ms  drop n1>n3#2                    "The message to n3 is lost. Without acknowledgements, n1 cannot detect the loss."
  300 ms  c2 get x to n2
  400 ms  c2 get x to n3
  421 ms                                  "After reading x=2 from n2, c2 reads x=1 from n3, an older value. This violates monotonic reads."
  expect not send-to-all/agreement, not send-to-all/replicas-agree, not linearizable

  # random: Nondeterministic operations (opens 90 ms, ends 600 ms)
  Replicas execute the same operations in the same order, but random() and now() give them different results.
  with by-hand
  0 ms                                    "With one writer and no message loss, every replica executes the same sequence of operations."
  100 ms  c1 sample x random to n1
  122 ms                                  "c1 has set x to random(). The operation is nondeterministic, so each replica computed a different value."
  200 ms  c1 sample y now to n1
  222 ms                                  "c1 has set y to now(). n2 and n3 executed the operation after n1 and stored a later time."
  300 ms  c2 get x to n2
  400 ms  c2 get x to n3
  421 ms                                  "c2 has read different values of x from n2 and n3. State machine replication requires deterministic operations."
  expect safe, not send-to-all/determinism, not send-to-all/replicas-agree

  # random-once: Making operations deterministic (opens 90 ms, ends 600 ms)
  The first replica evaluates random() or now() and relays the result, so all replicas store the same value.
  with by-hand, samples once
  0 ms                                    "The replica that receives a request evaluates random() or now() once and includes the result in its broadcast."
  100 ms  c1 sample x random to n1
  200 ms  c1 sample y now to n1
  300 ms  c2 get x to n2
  400 ms  c2 get x to n3
  421 ms                                  "c2 has read the same value of x from n2 and n3, because both stored the number that n1 generated."
  expect send-to-all/determinism, send-to-all/replicas-agree

  # A retry at another replica (ends 700 ms)
  with by-hand, timeout 200 ms
  without send-to-all/execute-once would violate linearizable
  100 ms  cut n1>c1                       "The link from n1 to c1 fails, so c1’s requests arrive but the replies are lost."
  110 ms  c1 append x=1 to n1
  310 ms                                  "c1 times out and retries at n2, which has already executed the append."
  500 ms  c2 get x to n2

  # Replying from memory (ends 500 ms)
  with by-hand, disks 50 ms
  without send-to-all/store-before-answering would violate send-to-all/replicas-agree
  0 ms                                    "A disk write takes 50 ms, longer than a network round trip."
  100 ms  c1 put x=1 to n1
  140 ms  crash n1                        "n1 crashes before x=1 reaches its disk."
  300 ms  restart n1                      "n1 restarts without x=1. If it relayed the write before the crash, the replicas now differ."
  `,
  {
    id: 'send-to-all',
    monitors,
    parameters: sendToAllParameters,
    rules,
    storyWords,
  },
);

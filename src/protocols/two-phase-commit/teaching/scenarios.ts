import { defineStories, fixedLatencies, type StoryWords } from '../../../kit/internal.ts';
import { translateCommitWord } from '../../families/commit/story-words.ts';
import { rules, twoPhaseParameters } from '../paper.ts';
import { coverage, liveness, safety } from '../properties/properties.ts';

/** Settings shared by the stories. */
const storyWords: StoryWords = {
  translate: translateCommitWord,
  settings: {
    // Keys a to d are on n1 to n4. Clients do not retry: another coordinator would start a second transaction.
    'by-hand': {
      nodes: 4,
      clients: [{}, {}],
      clientSettings: { timeoutMicros: 5_000_000, attempts: 1 },
      ...fixedLatencies,
    },
  },
};

/** The library stories, including a counterexample for each rule. The first is the default. */
export const library = defineStories(
  `
  # playground: A running cluster (opens 1.5 s, ends 1 h)
  Four nodes store keys a to d, and two clients run transactions that sometimes conflict. Try crashing a coordinator.
  with seed 42, nodes 4, c1 transaction on a b c every 350 ms to 650 ms prefers n1
  with c2 transaction on c d every 350 ms to 650 ms prefers n2, attempts 1, timeout 2 s
  expect safe, two-phase-commit/committed, not two-phase-commit/blocked

  # first-visit: Two-phase commit in five minutes (ends 1.5 s)
  One transaction commits. The coordinator crashes during the next, and the participants block until it recovers.
  with by-hand, cooperativeTermination off
  0 ms                                    "Keys a, b, c and d are stored on four different servers. Atomic commit ensures that a transaction commits on all of its servers or on none."
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits its first transaction, c1#1, which writes b and c. n1 is the coordinator; n2 and n3 store those keys and are the participants."
  highlight c1, n1
  41 ms                                   "Phase 1, voting: on receiving PREPARE, n2 and n3 lock their keys, force a prepare record to the write-ahead log and vote YES."
  highlight n2, n3
  question "At what point is the transaction irrevocably committed?" option 2
  - "When n2 and n3 have both voted YES" -> "The coordinator can still abort after that, for example if a vote is lost and it times out."
  - "When n1’s commit record is on disk" -> "This is the commit point. The decision now survives any crash."
  - "When n2 and n3 have both received COMMIT" -> "COMMIT only reports a decision that is already final."
  57 ms                                   "Phase 2, decision: both votes were YES, so n1 has forced a commit record to disk. After this commit point it sends COMMIT and replies to c1."
  highlight n1
  74 ms                                   "The participants have committed, released their locks and sent ACK. The transaction took four messages per participant."
  120 ms  c1 transaction b=2 c=2 to n1
  145 ms  crash n1                        "In a second transaction, n2 and n3 are prepared and their YES votes are in flight when the coordinator crashes."
  highlight n1, n2, n3
  question "What can n2 safely do without hearing from the coordinator?" option 3
  - "Commit, because it has voted YES" -> "As far as n2 knows, the coordinator may have timed out and aborted before it crashed."
  - "Abort, because the coordinator has failed" -> "As far as n2 knows, the coordinator may have committed and told the client before it crashed."
  - "Only wait, because n1 may have decided" -> "A participant that votes YES gives up its right to abort unilaterally. It is in doubt until it learns the decision."
  540 ms                                  "n2 and n3 are in doubt, and their requests for the decision go unanswered. They are blocked and must keep their locks."
  highlight n2, n3
  700 ms  c2 transaction b=3 d=3 to n4    "c2 submits a transaction that writes b and d. Its coordinator is n4, and it does not involve the crashed server."
  highlight c2, n4, n2
  question "What reply will c2 receive?" outcome c2 1
  - "Committed, because n1 is not involved" is ok -> "The blocked transaction still holds the lock on b, so n2 cannot prepare another write to it."
  - "Aborted, because b is still locked" is fail -> "n2 cannot release its lock on b, so it votes NO. A single NO aborts the transaction."
  - "None, because n2 waits for the lock" is "no answer" -> "Some databases would wait for the lock, but here n2 votes NO on a conflict, so n4 replies promptly."
  760 ms                                  "n2 voted NO because b is locked, so n4 aborted. A blocked transaction makes its data unavailable even on healthy servers."
  1.1 s   restart n1
  1.13 s                                  "The coordinator has recovered from its write-ahead log. It resent COMMIT for the first transaction, but has no record of the blocked one, c1#2."
  highlight n1
  1.2 s                                   "Presumed abort: with no record of c1#2, the coordinator answered the next inquiry with ABORT. n2 and n3 have released their locks."
  highlight n2, n3
  1.3 s                                   "Two-phase commit preserves atomicity despite crashes, but it is a blocking protocol: the coordinator is a single point of failure."
  expect safe, two-phase-commit/blocked, two-phase-commit/released
  afterwards "Can participants avoid blocking by asking each other? See also “Cooperative termination”."

  # commit: A successful commit (opens 10 ms, ends 200 ms)
  A transaction with n = 3 participants takes 4n messages, and the client has its reply after four message delays.
  with by-hand
  0 ms                                    "The data is sharded: keys that start with a are on n1, b on n2, c on n3 and d on n4."
  20 ms   c1 transaction b=1 c=1 d=1 to n1  "c1 submits a transaction that writes b, c and d. n1 is the coordinator."
  35 ms                                   "Phase 1: the coordinator sends PREPARE, with the writes, to the three participants."
  45 ms                                   "Each participant locks its key and forces a prepare record to disk before voting YES, so it can still commit after a crash."
  51 ms                                   "Every vote is YES, so n1 forces a commit record to disk. The completion of this write is the commit point."
  57 ms                                   "Phase 2: the coordinator sends COMMIT to the participants and reports success to the client."
  67 ms                                   "Each participant forces its own commit record, releases its lock and sends ACK."
  73 ms                                   "After the last ACK, n1 logs an end record and forgets the transaction. It does not wait for this record to reach the disk."
  expect safe, two-phase-commit/committed, not two-phase-commit/aborted, not two-phase-commit/blocked

  # without-acknowledgements: A commit without acknowledgements (opens 10 ms, ends 400 ms)
  Omitting acknowledgements reduces the cost to 3n messages, but the coordinator must keep its commit records forever.
  with by-hand, acknowledgements off
  0 ms                                    "In this variant, participants do not acknowledge COMMIT, which saves one message each."
  20 ms   c1 transaction b=1 c=1 d=1 to n1
  52 ms                                   "The coordinator sends COMMIT once and will not retransmit it. The message to n4 is about to be lost."
  54 ms   drop n1>n4#2
  62 ms                                   "n2 and n3 commit. Without ACKs, n1 cannot tell which participants know the decision, so it must keep its commit record."
  245 ms                                  "n4 is still in doubt. It times out and requests the decision."
  260 ms                                  "n1 still had its commit record and replied COMMIT, so n4 commits too."
  expect safe, two-phase-commit/committed, not two-phase-commit/blocked

  # no-vote: A NO vote and presumed abort (opens 10 ms, ends 200 ms)
  One participant votes NO, so the transaction aborts everywhere. No abort record is forced or acknowledged.
  with by-hand, refuses n3
  0 ms                                    "n3 is configured to vote NO, as it might if a write violated an integrity constraint."
  20 ms   c1 transaction b=1 c=1 d=1 to n1
  45 ms                                   "n2 and n4 force prepare records and vote YES. n3 aborts unilaterally and votes NO, without waiting for its disk."
  55 ms                                   "A single NO aborts the transaction. n1 sends ABORT to n2 and n4, replies to the client and forgets the transaction."
  60 ms                                   "Under presumed abort, an unknown transaction counts as aborted. Aborts therefore need neither forced writes nor ACKs."
  expect safe, not two-phase-commit/committed, two-phase-commit/aborted, not two-phase-commit/blocked

  # same-key: Lock conflicts (opens 10 ms, ends 700 ms)
  A participant votes NO if a key is already locked. This prevents deadlock, but two conflicting transactions can both abort.
  with by-hand
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction on b and c. Five milliseconds later, c2 will submit a conflicting one on c and d."
  25 ms   c2 transaction c=2 d=2 to n4
  45 ms                                   "n3 has locked c for c1’s transaction, so it votes NO on c2’s, which must abort."
  120 ms  c2 transaction c=3 d=3 to n4    "c2 retries. The lock on c has been released, so this transaction will commit."
  280 ms  link n1>n3 n4>n2 latency 30 ms  "Two links slow down, so n2 and n3 will receive the next two transactions in opposite orders."
  300 ms  c1 transaction b=4 c=4 to n1, c2 transaction b=5 c=5 to n4
  320 ms                                  "n2 locks b for c1 while n3 locks c for c2. Each transaction needs the lock that the other holds."
  340 ms                                  "Each transaction gets a NO vote, so both will abort. Waiting for the locks instead would cause a distributed deadlock."
  480 ms  link n1>n3 n4>n2 latency 10 ms
  500 ms  heal, c1 transaction b=6 c=6 to n1  "c1 retries without contention, so its transaction will commit."
  expect safe, two-phase-commit/committed, two-phase-commit/aborted, not two-phase-commit/blocked

  # coordinator-dies: Coordinator crash and blocking (opens 10 ms, ends 1.5 s)
  The coordinator crashes between the votes and the decision. The participants hold their locks until it recovers.
  with by-hand, cooperativeTermination off
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  45 ms   crash n1                        "The coordinator crashes while the YES votes of n2 and n3 are in flight."
  245 ms                                  "n2 and n3 time out and request the decision, but the coordinator is down."
  highlight n2, n3
  440 ms                                  "n2 and n3 are blocked: they cannot tell whether n1 committed or aborted, so neither choice is safe."
  600 ms  c2 transaction b=2 d=2 to n4    "c2 submits a transaction that writes b. It will abort, because the blocked transaction still holds that lock."
  1 s     restart n1                      "The coordinator restarts and finds no record of c1’s transaction in its log."
  1055 ms                                 "Presumed abort: n1 answers the next inquiries with ABORT, which lets n2 and n3 release their locks."
  1.2 s   c2 transaction b=3 d=3 to n4    "c2 retries. The lock on b has been released, so this transaction will commit."
  expect safe, two-phase-commit/blocked, two-phase-commit/released
  expect not two-phase-commit/told-by-participant

  # cooperation-helps: Cooperative termination (opens 10 ms, ends 1.2 s)
  The coordinator crashes after its COMMIT reaches only one participant. The other learns the decision from that peer.
  with by-hand
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  52 ms                                   "The coordinator has committed and sends COMMIT to n2 and n3."
  55 ms   cut n1>n3                       "The link to n3 fails just before the coordinator crashes, so only n2 will receive COMMIT."
  58 ms   crash n1
  245 ms                                  "Cooperative termination: n3 times out and requests the decision from n2 as well as from the coordinator."
  260 ms                                  "n2 knew the decision, so n3 commits without waiting for the coordinator to recover."
  900 ms  heal, restart n1                "n1 restarts and finds a commit record with no end record, so it resends COMMIT to collect the ACKs."
  expect safe, two-phase-commit/committed, not two-phase-commit/blocked
  expect two-phase-commit/told-by-participant

  # cooperation-does-not-help: Cooperative termination can still block (opens 10 ms, ends 1.3 s)
  The coordinator commits, but no participant receives the decision before it crashes. All of them remain in doubt.
  with by-hand
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  52 ms                                   "The coordinator has committed. It replies to the client and sends COMMIT to n2 and n3."
  54 ms   partition n1 | n2 n3 n4         "A network partition drops both COMMIT messages, and the coordinator is about to crash."
  60 ms   crash n1
  245 ms                                  "Cooperative termination: n2 and n3 time out and request the decision from n1 and from each other."
  255 ms                                  "Both participants are in doubt, so neither can tell the other the decision."
  highlight n2, n3
  440 ms                                  "n2 and n3 are blocked. Aborting would be wrong: the client has already been told that the transaction committed."
  1 s     heal, restart n1                "The partition heals and n1 restarts. It finds a commit record with no end record and resends COMMIT."
  1.01 s                                  "n2 and n3 commit and release their locks. Blocking preserved atomicity at the cost of availability."
  expect safe, two-phase-commit/committed, two-phase-commit/blocked, two-phase-commit/released
  expect not two-phase-commit/told-by-participant

  # participant-restarts: Participant crash and recovery (opens 10 ms, ends 600 ms)
  A participant crashes after voting YES. On recovery it finds the transaction in doubt and requests the decision.
  with by-hand
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  41 ms                                   "n2 votes YES only after its prepare record has reached the disk."
  45 ms   crash n2                        "n2 crashes, but its vote is already in flight, so the coordinator will commit."
  62 ms                                   "n3 commits. The coordinator must remember the transaction until n2 also acknowledges it."
  256 ms                                  "The coordinator times out and resends COMMIT to n2. It keeps retrying until it receives an ACK."
  300 ms  restart n2                      "n2 restarts and finds a prepare record with no decision. It locks b again and requests the decision."
  325 ms                                  "n2 commits and sends its ACK, which lets the coordinator forget the transaction."
  expect safe, two-phase-commit/committed, not two-phase-commit/blocked
  expect two-phase-commit/in-doubt-after-restart

  # cut: Blocking during a network partition (opens 10 ms, ends 1.6 s)
  A partition keeps the decision from two participants. They block until it heals, and atomicity holds.
  with by-hand
  20 ms   c1 transaction b=1 c=1 d=1 to n1  "c1 submits a transaction that writes b, c and d. n1 is the coordinator."
  54 ms   partition n1 n2 | n3 n4         "The coordinator has committed, but a network partition stops COMMIT from reaching n3 and n4."
  245 ms                                  "n3 and n4 request the decision. They can reach only each other, and both are in doubt."
  300 ms  c1 transaction a=2 b=2 to n1    "A transaction on a and b can still commit, because both of its servers are on the same side of the partition."
  440 ms                                  "n3 and n4 are blocked, so c and d stay locked for as long as the partition lasts."
  500 ms  c2 transaction a=3 d=3 to n1    "c2’s transaction spans the partition. n4’s vote will never arrive, so the coordinator will time out and abort."
  1.2 s   heal                            "The partition heals, so n3 and n4 can learn the decision and commit. Atomicity held throughout."
  expect safe, two-phase-commit/committed, two-phase-commit/aborted, two-phase-commit/blocked
  expect two-phase-commit/released

  # duplicate-request: A duplicate request commits after an abort (opens 10 ms, ends 700 ms)
  Two-phase commit makes each transaction atomic, but it does not execute each request exactly once.
  with by-hand
  20 ms   c1 transaction b=1 to n1
  21 ms   duplicate c1>n1#1
  22 ms   delay c1>n1#1 by 500 ms         "The network duplicates c1’s request to write b and delays one copy."
  25 ms   cut n1>n2
  195 ms                                  "PREPARE never reached n2, so the coordinator timed out and told c1 that the transaction aborted."
  300 ms  crash n1                        "n1 crashes. Presumed abort does not force abort records, so n1 loses its only record of the request."
  350 ms  heal, restart n1
  580 ms                                  "The delayed copy has committed as a new transaction, although c1 was told of an abort. Preventing this requires durable deduplication of requests."
  expect two-phase-commit/atomicity, not two-phase-commit/failed-leaves-nothing

  # without-forced-vote: Unforced prepare record (opens 10 ms, ends 900 ms)
  A participant votes YES and then loses its prepare record in a crash, which violates atomicity.
  with by-hand
  without two-phase-commit/force-vote violates two-phase-commit/atomicity
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  43 ms   crash n2                        "n2 crashes just after voting YES and loses any log record that it has not forced to disk."
  48 ms   restart n2
  52 ms                                   "Both votes were YES, so the coordinator commits. Its COMMIT to n3 is about to be lost."
  56 ms   cut n1>n3
  62 ms                                   "n2 has received COMMIT. Unless its prepare record survived the crash, it has no write to apply."
  240 ms                                  "n3 requests the decision. If n2 has no record of voting, it will answer ABORT for a committed transaction."
  600 ms  heal                            "The link from n1 to n3 heals, but a participant that has already aborted cannot reverse its decision."

  # without-forced-decision: Unforced commit record (opens 10 ms, ends 900 ms)
  The coordinator announces a commit and then loses the record in a crash, which violates atomicity.
  with by-hand, cooperativeTermination off
  without two-phase-commit/force-decision violates two-phase-commit/atomicity
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  52 ms                                   "The coordinator has sent COMMIT. The message to n3 is about to be lost, and n1 is about to crash."
  54 ms   cut n1>n3
  57 ms   crash n1
  62 ms                                   "n2 has received COMMIT and committed, while n3 is still in doubt."
  150 ms  heal, restart n1                "The coordinator restarts. It remembers the decision only if it forced the commit record to disk."
  240 ms                                  "If n3 is still in doubt, it now requests the decision. A coordinator with no record presumes abort, although n2 committed."

  # Acknowledging before the disk write (ends 900 ms)
  with by-hand, cooperativeTermination off
  without two-phase-commit/force-before-acknowledging would violate two-phase-commit/atomicity
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  62 ms                                   "n2 and n3 commit and acknowledge the decision."
  66 ms   crash n2                        "n2 crashes and loses its commit record, unless it forced the record before sending ACK."
  73 ms                                   "The coordinator has both ACKs, so it forgets the transaction."
  150 ms  restart n2                      "n2 restarts. Without a commit record it is in doubt again, and the coordinator will answer its inquiry with ABORT."

  # Ignoring a NO vote (ends 900 ms)
  with by-hand, refuses n3
  without two-phase-commit/unanimous-yes would violate two-phase-commit/atomicity
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  40 ms                                   "n2 votes YES, but n3 votes NO and aborts unilaterally."
  51 ms                                   "The coordinator has one YES and one NO. Committing violates atomicity, because n3 has already aborted."

  # Unilateral abort after voting YES (ends 900 ms)
  with by-hand, cooperativeTermination off
  without two-phase-commit/no-unilateral-abort would violate two-phase-commit/atomicity
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  52 ms                                   "The coordinator has committed, but its COMMIT to n3 is about to be lost."
  54 ms   cut n1>n3
  240 ms                                  "n3 times out while in doubt. Aborting now violates atomicity, because n1 and n2 have committed."
  400 ms  heal                            "The link heals, so COMMIT can reach n3. That helps only if n3 is still prepared."

  # Transactions without locks (ends 900 ms)
  with by-hand
  without two-phase-commit/lock-held-votes-no would violate two-phase-commit/one-order
  20 ms   c1 transaction b=1 c=1 to n1, c2 transaction b=2 c=2 to n4  "c1 and c2 submit transactions to different coordinators at the same time. Both write b and c."
  40 ms                                   "n2 and n3 receive PREPARE for both transactions. Without locking, they vote YES on both."
  45 ms   link n1>n3 n4>n2 latency 40 ms  "Two links slow down, so n2 and n3 will receive the decisions in opposite orders."
  62 ms                                   "If both transactions commit, b ends with c2’s value and c with c1’s. No serial order gives that result."

  # Forgetting a commit too early (ends 900 ms)
  with by-hand, cooperativeTermination off
  without two-phase-commit/forget-after-acknowledgements would violate two-phase-commit/atomicity
  20 ms   c1 transaction b=1 c=1 to n1    "c1 submits a transaction that writes b and c. n1 is the coordinator."
  52 ms                                   "The coordinator has committed, but its COMMIT to n3 is about to be lost."
  54 ms   cut n1>n3
  72 ms                                   "Only n2 has sent an ACK. n3 is still in doubt and depends on the coordinator’s commit record."
  100 ms  heal
  240 ms                                  "n3 requests the decision. If the coordinator has already forgotten the commit, it presumes abort."
  `,
  {
    id: 'two-phase-commit',
    monitors: [...safety, liveness, ...coverage],
    parameters: twoPhaseParameters,
    rules,
    storyWords,
  },
);

import { defineStories, fixedLatencies, type StoryWords, seconds } from '../../../kit/internal.ts';
import { multiPaxosParameters, rules } from '../paper.ts';
import { coverage } from '../properties/coverage.ts';
import { liveness } from '../properties/liveness.ts';
import { safety } from '../properties/safety.ts';

/** Returns disk entries for the example in §3. Each slot writes its own number. */
const slots = (...numbers: readonly number[]) =>
  numbers.map((slot) => ({ slot, ballot: 3, put: { key: 'x', value: `${slot}` } }));
const upTo134 = slots(...Array.from({ length: 134 }, (_, index) => index + 1));

/** Presets and actions shared by the stories. */
const storyWords: StoryWords = {
  settings: {
    even: fixedLatencies,
    // Only scripted elections, and no client retries.
    'by-hand': {
      ...fixedLatencies,
      clientSettings: { timeoutMicros: seconds(5), attempts: 1 },
      parameters: { leaderTimeoutMinimum: seconds(20), leaderTimeoutMaximum: seconds(40) },
    },
    // The example in Paxos Made Simple, §3.
    'section-3-disks': {
      disks: {
        n1: { ballot: 3, decided: [...upTo134, ...slots(138, 139)] },
        n2: { ballot: 3, decided: upTo134, accepted: slots(135, 138, 139, 140) },
      },
    },
  },
  safe: [...safety, liveness].map(({ id }) => id).concat('linearizable'),
  // Synonyms that make a server start phase 1.
  actions: {
    campaign: { kind: 'fireTimer', timer: 'leaderTimeout' },
    timeout: { kind: 'fireTimer', timer: 'leaderTimeout' },
    stand: { kind: 'fireTimer', timer: 'leaderTimeout' },
  },
};

/** The library stories, followed by a story for each remaining rule. */
export const library = defineStories(
  `
  # playground: Multi-Paxos playground (opens 1.5 s, ends 1 h)
  Five servers replicate a log for two clients. Crash the leader or partition the network.
  with seed 42, timeout 150 ms, c1 c2 put put get on x y every 350 ms to 650 ms
  expect safe, multi-paxos/command-decided

  # first-visit: Multi-Paxos in five minutes (ends 2.6 s)
  A stable leader, a hole in the log, recovery with a no-op, and the need for a majority.
  with even, seed 3, c2 prefers n1, timeout 500 ms
  0 ms    "In state machine replication, all servers execute the same log of commands. Multi-Paxos runs one instance of Paxos for each slot of the log."
  10 ms    campaign n1
  15 ms   "Phase 1: the proposer n1, a candidate for leader, sends PREPARE with ballot 1. Every server is an acceptor. One message covers every slot of the log."
           highlight n1
  45 ms   "A majority of acceptors has promised to reject lower ballots. This quorum makes n1 the leader."
           highlight n1
           question "How many round trips between servers does n1 need to get a command chosen?" option 2
           - "None" -> "A command stored only at the leader could be lost in a failover. A majority must accept it."
           - "One" -> "Phase 1 is already complete for all slots, so only phase 2 remains: ACCEPT and ACCEPTED."
           - "Two" -> "Single-decree Paxos needs two, but this leader has already completed phase 1 for all slots."
  100 ms   c1 put x=1 to n1
  133 ms  "A stable leader needs only phase 2. A majority has accepted x=1 for slot 1, so it is chosen, and n1 executes it and tells the other replicas."
           highlight n1 entry 1
  200 ms   c1 put x=2 to n1
  205 ms   cut n1>n2 n1>n3 n1>n4 n1>n5  "c1 sends x=2, but the leader’s outgoing links fail briefly. Its ACCEPT messages for slot 2 will be lost."
  215 ms   heal n1>n2 n1>n3 n1>n4 n1>n5, c2 put y=3 to n1
  249 ms  "With pipelining, the leader works on several slots at once. y=3 is chosen for slot 3, while only n1 has accepted x=2 for slot 2."
           highlight n1 entry 3
           question "Must a server wait before it executes slot 3?" option 2
           - "No, slot 3 is already chosen" -> "Slot 2 could still receive a command that affects y. Replicas that executed the slots in different orders would diverge."
           - "Yes, slot 2 must come first" -> "Replicas stay identical only if they execute in slot order, so the hole at slot 2 blocks slot 3."
  252 ms  "The hole at slot 2 blocks all later commands. Crash the leader before it retransmits x=2."
           highlight n1
           awaits down leader
  300 ms   campaign n3
  305 ms  "n3 has timed out waiting for a heartbeat. It runs phase 1 with the higher ballot 3, for all slots from 2 onwards."
           highlight n3
  321 ms  "Each PROMISE reports what the acceptor has accepted: y=3 in slot 3, and nothing in slot 2."
           highlight n3
           question "What does n3 propose for slot 2?" option 3
           - "The command x=2" -> "Only the crashed n1 accepted x=2, so no promise tells n3 about it."
           - "Nothing at all" -> "An empty slot 2 would block slot 3 and every later slot forever."
           - "A no-op command" -> "No command can have been chosen for slot 2, so n3 fills the hole with one that changes nothing."
  345 ms  "The new leader has filled slot 2 with a no-op and can execute slot 3. A chosen command such as y=3 survives every change of leader."
           highlight n3 entry 2, n3 entry 3
  950 ms  "Both clients timed out and retried. x=2 is now chosen for slot 4. y=3 is chosen again for slot 5, but the replicas detect the duplicate and skip it."
           highlight n3 entry 4, n3 entry 5
  1 s      restart n1
  1.1 s   "n1 has restarted and caught up. It had accepted x=2 for slot 2, but accepted is not chosen, so the no-op replaces it."
           highlight n1
  1.2 s    crash n1 n2 n4  "Three of the five servers crash. c1 is about to send x=5 to the leader n3, which is still running."
           question "What reply does c1 receive?" outcome c1 3
           - "A success" is ok -> "Even a stable leader needs three acceptors to choose a command, and only two are running."
           - "A failure" is fail -> "The leader cannot report failure: x=5 may still be chosen if a server restarts."
           - "No reply" is "no answer" -> "Without a majority the slot stays undecided, so the leader keeps retransmitting and the client waits."
  1.25 s   c1 put x=5 to n3
  1.6 s   "Without a majority, no new command can be chosen. Multi-Paxos gives up liveness but keeps safety: every chosen command is still on disk."
  afterwards "Restart one server and press Play. Three of five servers can make progress again."
  expect safe, multi-paxos/command-decided, multi-paxos/hole-seen

  # instances-135-to-140: Leader recovery: instances 135 to 140 (opens 0 ms, ends 400 ms)
  Lamport’s example from Paxos Made Simple. A new leader knows slots 1 to 134, 138 and 139, and must recover the rest.
  with by-hand, section-3-disks, nodes 3, clients 1, alpha 10
  0 ms    crash n3  "The leader n3 crashes. Its successor n1 knows the decisions for slots 1 to 134, 138 and 139."
  10 ms   campaign n1  "n1 runs phase 1 for all slots from 135 onwards, with a single PREPARE to each acceptor."
  32 ms   "n2 reports commands for slots 135 and 140, so n1 must propose those again. It fills the holes at 136 and 137 with no-ops."
  55 ms   "All four proposals are chosen. The log has no more holes, so n1 executes slots 135 to 140 in order."
  60 ms   c1 put x=new to n1
  93 ms   "Recovery is complete. The next client command is chosen for slot 141 using only phase 2."
  expect safe, multi-paxos/command-recovered, multi-paxos/hole-seen

  # holes-stay: Without no-ops (opens 100 ms, ends 500 ms)
  A new leader recovers slots 2 and 3 but leaves a hole at slot 1, which blocks execution forever.
  with by-hand, nodes 3, clients 3, alpha 3
  without multi-paxos/fill-holes violates multi-paxos/no-hole-left
  10 ms   campaign n1
  60 ms   c1 put x=1 to n1
  65 ms   cut n1>n2 n1>n3
  75 ms   heal n1>n2 n1>n3  "The leader’s ACCEPT messages for slot 1 were lost, so only n1 has accepted x=1."
  76 ms   c2 put y=1 to n1, c3 put z=1 to n1
  105 ms  crash n1  "n1 crashes. The surviving servers have accepted slots 2 and 3 but have a hole at slot 1."
  150 ms  campaign n2
  200 ms  "The new leader n2 has recovered slots 2 and 3. With no-ops switched off, it leaves slot 1 empty."
  250 ms  c2 put y=2 to n2  "Agreement still holds, but the hole at slot 1 prevents every later command from executing."
  expect safe, multi-paxos/hole-seen

  # two-leaders-one-slot: Competing leaders (opens 50 ms, ends 500 ms)
  Two servers preempt each other over slot 1, while the decided slots 2 and 3 wait.
  with by-hand, nodes 3, clients 3, alpha 3
  10 ms   campaign n1
  60 ms   c1 put x=1 to n1
  65 ms   cut n1>n2 n1>n3
  75 ms   heal n1>n2 n1>n3  "The leader’s ACCEPT messages for slot 1 were lost, so only n1 has accepted x=1."
  76 ms   c2 put y=1 to n1, c3 put z=1 to n1
  109 ms  "Slots 2 and 3 are chosen, but they cannot execute while slot 1 is undecided."
  110 ms  campaign n2
  127 ms  campaign n1
  133 ms  "n2 wins ballot 2 and re-proposes x=1 for slot 1. However, n1 has already started phase 1 with ballot 4."
  145 ms  "n1 and n3 have promised ballot 4, so they reject n2’s ACCEPT. n2 has been preempted."
  185 ms  "n1 is the leader again and gets x=1 chosen. The competition delayed slots 1 to 3 but did not endanger agreement."
  expect safe, multi-paxos/hole-seen, multi-paxos/preempted

  # away-too-long: Catching up from a checkpoint (opens 100 ms, ends 1.5 s)
  Replicas truncate their logs every five slots. A restarted replica needs slots that have been discarded.
  with by-hand, nodes 3, checkpoints on, checkpointAfter 5, c1 put on x y every 30 ms to 40 ms until 800 ms
  10 ms   campaign n1
  50 ms   "To bound the log, each replica takes a checkpoint of its state every five slots and discards those slots."
  60 ms   crash n3  "n3 crashes. n1 and n2 are a majority and keep choosing commands."
  900 ms  "n1 and n2 have executed eleven slots. A checkpoint has replaced the first ten."
  910 ms  restart n3  "n3 restarts. The next heartbeat will show that it is behind, and it will request the decisions from slot 1 onwards."
  1 s     "The leader no longer has slots 1 to 10, so it sent n3 the checkpoint and slot 11 instead."
  expect safe, multi-paxos/restored

  # alpha-sets-the-pace: Pipelining and the window α (opens 100 ms, ends 2 s)
  Eight clients write continuously. With α = 1, each slot must execute before the next is proposed.
  with even, nodes 3, c1 c2 c3 c4 c5 c6 c7 c8 put on x y every 10 ms to 20 ms, timeout 5 s, alpha 1
  0 ms    "Choosing a command takes a 20 ms round trip and two disk writes. With a window of α = 1, there is no pipelining."
  10 ms   campaign n1
  300 ms  "Commands queue at the leader. One slot per round trip limits throughput to about 45 commands per second."
          highlight n1
  afterwards "Set α to 2 and then 8 in Setup. Throughput grows until the clients become the bottleneck."
  expect safe, multi-paxos/command-decided

  # reconfigure: Reconfiguration (opens 0 ms, ends 800 ms)
  Server n4 replaces n3. The change is chosen like any other command and takes effect α slots later.
  with by-hand, clients 2, members 3, alpha 3
  0 ms    "n1, n2 and n3 are the acceptors, while n4 and n5 are only learners. The window α is 3."
  10 ms   campaign n1
  60 ms   c1 put x=1 to n1  "c1 sends x=1. The initial configuration will choose it for slot 1."
  120 ms  c1 administer members n1 n2 n4 to n1
  155 ms  "The configuration n1, n2, n4 is chosen in slot 2. It takes effect at slot 2 + α = 5, because slots 3 and 4 could already be in flight."
  160 ms  "No client commands are waiting, so the leader fills slots 3 and 4 with no-ops to reach the new configuration."
  highlight n1
  200 ms  crash n3  "All slots of the old configuration are decided, so n3 can be shut down."
  250 ms  c1 put x=2 to n1
  285 ms  "x=2 is chosen for slot 5 by a majority of the new configuration: n1, n2 and n4."
  expect safe, multi-paxos/command-decided

  # drowned-sailors: Reconfiguring to crashed servers (opens 0 ms, ends 1 s)
  A reconfiguration hands control to three crashed servers. No further command can be chosen, not even one that undoes it.
  with by-hand, nodes 6, clients 2, members 3, alpha 3
  0 ms    crash n4 n5 n6  "n1, n2 and n3 are the acceptors. The spare servers n4, n5 and n6 are down."
  10 ms   campaign n1
  50 ms   c2 put x=1 to n1
  70 ms   c1 administer members n4 n5 n6 to n1  "An administrator mistakenly requests a configuration of only the crashed servers n4, n5 and n6."
  150 ms  "The new configuration was chosen in slot 2 and governs every slot from 5 onwards."
  200 ms  c1 administer members n1 n2 n3 to n1  "The administrator tries to undo the change, but that command also needs a majority of the crashed servers."
  500 ms  "The system is stuck. Lamport’s fictional parliament ended the same way, by naming drowned sailors as its only members."
  expect safe, multi-paxos/command-decided

  # two-of-five: Flexible Paxos (opens 0 ms, ends 1.2 s)
  Only quorums of different phases must intersect. Here two of five acceptors choose a command, and an election needs four.
  with by-hand, clients 2, quorums counted, phase2Quorum 2
  10 ms   campaign n1  "With flexible quorums of four for phase 1 and two for phase 2, n1 needs four promises to become the leader."
  60 ms   crash n3 n4 n5  "n3, n4 and n5 crash. With majority quorums, this would stop all progress."
  70 ms   c1 put x=1 to n1
  105 ms  "n1 and n2 form a phase 2 quorum, so x=1 is chosen although a majority is down."
  200 ms  crash n1  "The leader crashes too. Replacing it requires the larger phase 1 quorum."
  210 ms  restart n3 n4
  260 ms  campaign n2  "n2, n3 and n4 are a majority but not a phase 1 quorum. They do not intersect the phase 2 quorum of n1 and n5, so they cannot elect a leader."
  400 ms  restart n5
  450 ms  campaign n2  "With n5 back, n2 can collect four promises. Any four acceptors intersect every phase 2 quorum of two."
  520 ms  c2 put x=2 to n2
  expect safe, multi-paxos/command-decided

  # even-cluster: Flexible quorums in an even cluster (opens 0 ms, ends 500 ms)
  A majority of four servers is three. If phase 1 uses three, phase 2 needs only two.
  with by-hand, nodes 4, clients 1, quorums counted, phase2Quorum 2
  10 ms   campaign n1  "n1 needs promises from three of the four servers, the same as with majority quorums."
  60 ms   crash n3 n4  "n3 and n4 crash. With majority quorums, no further command could be chosen."
  highlight n3, n4
  70 ms   c1 put x=1 to n1
  105 ms  "n1 and n2 choose x=1. This is safe because any future phase 1 quorum of three includes one of them."
  highlight n1, n2
  expect safe, multi-paxos/command-decided

  # grid: Grid quorums (opens 0 ms, ends 600 ms)
  Six acceptors form two rows. Phase 1 needs one acceptor from each row, and phase 2 needs a full row. Both are smaller than a majority.
  with by-hand, nodes 6, clients 2, quorums grid, n1 at 0.36 0.25, n2 at 0.6 0.25, n3 at 0.84 0.25
  with n4 at 0.36 0.7, n5 at 0.6 0.7, n6 at 0.84 0.7, c1 at 0.08 0.25, c2 at 0.08 0.7
  0 ms    "The acceptors form two rows of three. Any set with one acceptor from each row intersects every full row."
  10 ms   campaign n1
  32 ms   "n1 has a promise from each row. That is a phase 1 quorum, so n1 becomes the leader."
  60 ms   crash n4 n5 n6  "The whole second row crashes, leaving only three of the six acceptors."
  70 ms   c1 put x=1 to n1
  105 ms  "The first row is a phase 2 quorum by itself, so x=1 is chosen without a majority."
  200 ms  crash n2  "n2 crashes, so neither row is complete."
  210 ms  c1 put x=2 to n1
  300 ms  "n1 is still the leader, but x=2 cannot be chosen until a full row accepts it."
  400 ms  restart n4 n5 n6  "The second row restarts. It will choose x=2 when the leader retransmits its ACCEPT."
  expect safe, multi-paxos/command-decided

  # one-main-dies: Cheap Paxos (opens 0 ms, ends 5 s)
  Two main servers do the work. An auxiliary acceptor votes only while a failed main server is being removed.
  with even, nodes 3, auxiliaries 1, clients 2, timeout 5 s
  without multi-paxos/wake-auxiliaries would violate multi-paxos/somebody-can-be-served
  0 ms    "n1 and n2 are the main servers. n3 is an auxiliary acceptor, which executes no commands and can be a small machine."
  10 ms   campaign n1
  60 ms   c1 put x=1 to n1
  110 ms  "The two main servers are a majority of the three acceptors, so they choose x=1 without the auxiliary."
  150 ms  crash n2  "The main server n2 crashes, so the leader needs the auxiliary for a quorum."
  160 ms  c1 put x=2 to n1
  300 ms  "With the auxiliary’s votes, n1 has chosen x=2 and a new configuration that excludes n2."
  500 ms  c1 put x=3 to n1  "n1 is now the only member and chooses commands alone. The auxiliary is idle again."
  expect safe, multi-paxos/command-decided

  # jumps-around: The limits of Cheap Paxos (opens 0 ms, ends 3 s)
  The main servers fail in turn. Cheap Paxos stalls although two of the three servers are running.
  with even, nodes 3, auxiliaries 1, clients 2, timeout 5 s
  0 ms    "n1 and n2 are the main servers. The auxiliary n3 votes only when one of them fails."
  10 ms   campaign n1
  60 ms   c1 put x=1 to n1
  150 ms  crash n1  "n1 crashes. With the auxiliary’s votes, n2 will become the leader and remove n1 from the configuration."
  200 ms  campaign n2
  260 ms  c2 put x=2 to n2
  1.5 s   crash n2  "n2, the only remaining member of the configuration, crashes."
  highlight n2
  1.6 s   restart n1  "n1 restarts. Two of the three servers are running again, which would be a quorum in ordinary Multi-Paxos."
  1.7 s   c1 put x=3 to n1
  2.5 s   "The auxiliary acceptor reports that n2 is the configuration’s only main server, so x=3 must wait for n2. Three full replicas would have stayed available."
  highlight n1, n3
  expect safe, multi-paxos/command-decided

  # Phase 1 must cover all open slots (ends 600 ms)
  with by-hand, nodes 3, clients 3
  without multi-paxos/prepare-all-open-slots would violate multi-paxos/agreement
  10 ms   campaign n1
  60 ms   isolate n3 from n1 n2  "A partition isolates n3, so it will miss slots 1 and 2."
  70 ms   c1 put x=1 to n1, c2 put y=1 to n1
  180 ms  crash n1, heal  "n1 crashes and the partition heals. To take over safely, n3 must learn about both slots from n2’s promise."
  190 ms  campaign n3
  240 ms  c3 put x=2 to n3

  # Two ballots for one slot (ends 400 ms)
  with by-hand, nodes 5, clients 1
  with disk n1 {"ballot":5}
  with disk n2 {"ballot":1,"accepted":[{"slot":1,"ballot":1,"put":{"key":"x","value":"a"}}]}
  with disk n3 n4 {"ballot":3,"accepted":[{"slot":1,"ballot":3,"put":{"key":"x","value":"b"}}]}
  with disk n5 {"ballot":3,"decided":[{"slot":1,"ballot":3,"put":{"key":"x","value":"b"}}]}
  without multi-paxos/highest-accepted-per-slot would violate multi-paxos/agreement
  0 ms    cut n1>n5  "n2 accepted x=a in ballot 1. A majority later accepted x=b in ballot 3, so x=b is chosen."
  10 ms   campaign n1  "n1 starts phase 1. The promises will report x=a first, but only the higher-ballot x=b is safe to propose."

  # A delayed ACCEPT from the old leader (ends 400 ms)
  with by-hand, nodes 3, clients 2
  without multi-paxos/one-ballot-for-all-slots would violate multi-paxos/agreement
  10 ms   campaign n1
  60 ms   link n1>n2 latency 60 ms, isolate n1 from n3  "The leader n1 loses contact with n3, and its link to n2 becomes slow."
  70 ms   c1 put x=1 to n1
  90 ms   campaign n3  "n3’s PREPARE will reach n2 before n1’s delayed ACCEPT. n2’s promise must also cover that still unused slot."
  125 ms  c2 put x=2 to n3

  # Executing past a hole (ends 400 ms)
  with by-hand, nodes 3, clients 3
  without multi-paxos/execute-in-order would violate multi-paxos/no-gaps
  10 ms   campaign n1
  60 ms   c1 append x=a to n1
  65 ms   cut n1>n3
  76 ms   c2 append x=b to n1  "Two clients append to x: a for slot 1, and b for slot 2. The link from the leader to n3 is cut."
  105 ms  heal n1>n3  "n3 has missed the decision for slot 1, which leaves a hole. It is about to learn the one for slot 2."

  # A retry chosen twice (ends 700 ms)
  with by-hand, nodes 3, clients 2, timeout 100 ms, attempts 6
  without multi-paxos/execute-once would violate linearizable
  10 ms   campaign n1
  60 ms   cut n1>c1  "The link to c1 fails. The leader will execute c1’s append, but the reply will be lost."
  70 ms   c1 append x=a to n1
  150 ms  heal n1>c1
  170 ms  "c1 times out and retries, so the same command will be chosen for a second slot."
  450 ms  c2 get x to n1  "c2 reads x. Without deduplication, it would see the append applied twice."

  # Proposing beyond the window (ends 600 ms)
  with by-hand, clients 5, members 3, alpha 2
  without multi-paxos/window-alpha would violate multi-paxos/agreement
  10 ms   campaign n1  "n1, n2 and n3 are the acceptors, and the window α is 2."
  60 ms   c1 administer members n1 n4 n5 to n1  "A reconfiguration in slot 1 will replace n2 and n3 with n4 and n5 from slot 3 onwards."
  61 ms   c2 put x=1 to n1
  75 ms   c3 put y=1 to n1  "y=1 is due for slot 3. If the leader proposes it before executing slot 1, it will use the old acceptors."
  105 ms  isolate n1 from n4 n5  "n4 and n5 lose contact with the leader. They cannot discover a command that only the old acceptors chose for slot 3."
  120 ms  crash n1, heal
  160 ms  campaign n4
  300 ms  c4 put x=2 to n4

  # Reconfiguring without a delay (ends 600 ms)
  with by-hand, clients 4, members 3, alpha 3
  without multi-paxos/configuration-after-alpha would violate multi-paxos/agreement
  10 ms   campaign n1  "n1, n2 and n3 are the acceptors, and the window α is 3."
  60 ms   c1 administer members n1 n4 n5 to n1  "A reconfiguration in slot 1 replaces n2 and n3 with n4 and n5. It should take effect only at slot 4."
  75 ms   c2 put x=1 to n1  "The leader will propose x=1 for slot 2 to the old acceptors, because the reconfiguration is still in flight."
  105 ms  isolate n1 from n4 n5
  120 ms  crash n1, heal  "n1 crashes. n4 knows the new configuration but not x=1, so it must consult the old acceptors about slot 2."
  160 ms  campaign n4
  300 ms  c3 put x=2 to n4

  # A promise that omits decided slots (ends 500 ms)
  with by-hand, nodes 3, clients 3
  without multi-paxos/tell-what-is-forgotten would violate multi-paxos/agreement
  10 ms   campaign n1
  60 ms   isolate n3 from n1 n2  "A partition isolates n3, so it will miss slots 1 and 2."
  70 ms   c1 put x=1 to n1
  120 ms  c1 put x=2 to n1
  180 ms  crash n1, heal  "n1 crashes. n2 has executed slot 1 and discarded its vote, so its promise must report the decision instead."
  190 ms  campaign n3
  240 ms  c3 put x=3 to n3

  # A minority chooses a command (ends 400 ms)
  with by-hand, nodes 5, clients 2
  without multi-paxos/majority would violate multi-paxos/agreement
  10 ms   campaign n1
  60 ms   partition n1 n2 c1 | n3 n4 n5 c2  "A partition leaves the leader n1 with only n2. The other three servers can elect a leader of their own."
  70 ms   campaign n3
  120 ms  c2 put x=2 to n3
  180 ms  c1 put x=1 to n1

  # Quorums that do not intersect (ends 400 ms)
  with by-hand, nodes 4, clients 2, quorums counted, phase2Quorum 2
  without multi-paxos/quorums-meet would violate multi-paxos/agreement
  0 ms    partition n1 n2 c1 | n3 n4 c2  "A partition leaves a phase 2 quorum of two on each side. If two promises were also enough for phase 1, both sides could decide."
  10 ms   campaign n1
  12 ms   campaign n3
  60 ms   c1 put x=1 to n1
  61 ms   c2 put x=2 to n3

  # An auxiliary loses its vote (ends 900 ms)
  with even, nodes 3, auxiliaries 1, clients 2, timeout 5 s, disks 20 ms
  without multi-paxos/remember-on-disk would violate multi-paxos/agreement
  10 ms   campaign n1
  100 ms  crash n2  "The main server n2 crashes. Disk writes take 20 ms in this cluster."
  110 ms  c1 put x=1 to n1  "With n2 down, the leader needs the auxiliary n3 to accept x=1."
  // With the rule off, n3 has replied but its disk write is still in progress.
  205 ms  crash n1 n3  "n1 and n3 crash, and any unfinished disk writes are lost."
  230 ms  restart n2 n3  "n2 and n3 restart. If n3 replied before storing its vote, this quorum has no record of a chosen command."
  250 ms  campaign n2
  300 ms  c2 put x=2 to n2

  # Acceptors must honour a lease (ends 500 ms)
  with by-hand, nodes 3, clients 2, reads lease, lease 400 ms, leaderLease 300 ms
  without multi-paxos/refuse-under-lease would violate linearizable
  10 ms   campaign n1
  110 ms  partition n1 c1 | n2 n3 c2  "A partition isolates n1 while it holds a lease. If the others elect a leader before the lease expires, n1 can serve stale reads."
  115 ms  campaign n2
  160 ms  c2 put x=2 to n2
  250 ms  c1 get x to n1

  # Leases and clock drift (ends 900 ms)
  with by-hand, nodes 3, clients 2, reads lease, lease 200 ms, leaderLease 100 ms
  without multi-paxos/shorter-lease would violate linearizable
  0 ms    clock n1 rate 0.5  "n1’s clock runs at half speed, so it will overestimate how much of its lease remains."
  10 ms   campaign n1
  210 ms  partition n1 c1 | n2 n3 c2  "A partition isolates n1. Unless it allows for drift, it will still serve reads after the acceptors’ leases expire."
  420 ms  campaign n2
  470 ms  c2 put x=2 to n2
  530 ms  c1 get x to n1

  # Duelling leaders (ends 2 s)
  with even, nodes 3, clients 2, timeout 5 s
  without multi-paxos/back-off would violate multi-paxos/command-decided
  10 ms   campaign n1
  22 ms   campaign n2  "n2 starts phase 1 before n1 has finished. Without backoff, they would keep preempting each other."
  30 ms   c1 put x=1 to n1, c2 put y=1 to n2
  `,
  {
    id: 'multi-paxos',
    monitors: [...safety, liveness, ...coverage],
    parameters: multiPaxosParameters,
    rules,
    storyWords,
  },
);

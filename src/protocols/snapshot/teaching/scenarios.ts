import type { StoryWords } from '../../../kit/internal.ts';

/** The preset `textbook`: a quiet bank on slow links, without acknowledgements. */
export const storyWords: StoryWords = {
  settings: {
    textbook: {
      nodes: 3,
      network: { latencyMicros: [40_000, 40_000] },
      diskMicros: [0, 0],
      clientSettings: { timeoutMicros: 1_000_000 },
      parameters: { transferInterval: 0, reliableChannels: false },
    },
  },
};

/** The stories, followed by a counterexample for each rule. */
export const stories = `
  # playground: Auditing a running bank (opens 1 s, ends 1 h)
  Three branches exchange money while a client takes snapshots. Every snapshot should contain $300.
  with seed 42, nodes 3, latency 12 ms to 22 ms, c1 snapshot on bank every 400 ms to 700 ms
  expect safe, snapshot/completed

  # first-visit: Snapshots in five minutes (ends 540 ms)
  Markers record the balances of a bank and the money in transit, along a consistent cut.
  with textbook
  0 ms    link n2>n1 latency 210 ms, link n1>n3 latency 110 ms  "Three bank branches have $100 each. An auditor wants a global snapshot, but there is no shared clock and the bank cannot stop."
  10 ms   c2 transfer n1=30 to n2
  100 ms  "n2 has sent $30 to n1 over a slow channel. All channels are reliable and FIFO: they deliver messages in the order sent."
  highlight n2>n1#1
  question "Would reading all three balances at this very instant give a wrong total?" option 2
  - "No, because the readings are simultaneous" -> "Not quite. They add up to $270. The other $30 is in a channel."
  - "Yes, because some money is in no balance" -> "Correct. The balances add up to $270, so a global state must include the channels."
  110 ms  c1 snapshot to n1
  170 ms  "n1 initiates the snapshot. It records its balance of $100 and sends a marker on each outgoing channel, ahead of any further transfer."
  highlight n1, n1>n2#1, n1>n3#1
  210 ms  "On its first marker, n2 records its own balance, $70, and sends markers too. The $30 is still on its way to n1."
  question "Where will the $30 appear in the snapshot?" option 3
  - "In the recorded balance of n1, the receiver" -> "Not quite. n1 has already recorded $100 and never revises it."
  - "In no part of the recorded global state" -> "Not quite. n1 records each incoming channel until a marker arrives on it."
  - "In the recorded channel from n2 to n1" -> "Correct. It left before n2 recorded, and arrives after n1 recorded."
  290 ms  "The $30 arrived ahead of n2’s marker, so n1 recorded it as channel state. n3 has recorded $100, and its marker has reached n1."
  highlight n1, n2>n1#2
  291 ms  c2 transfer n1=20 to n3
  345 ms  "The bank keeps running: n3 sends $20 to n1, while n1 is still waiting for n2’s marker."
  highlight n3>n1#3, n2>n1#2
  question "Will n1 record the $20 as channel state?" option 1
  - "No, because it arrives after the marker from n3" -> "Correct. It follows n3’s marker, so it is already counted in n3’s recorded $100."
  - "Yes, because n1 has not finished recording" -> "Not quite. n3’s marker ended the recording of that channel. The $20 is part of n3’s recorded $100."
  490 ms  "Every channel has delivered a marker, and n1 has collected the reports: $270 in balances plus $30 in transit makes $300."
  highlight n1
  500 ms  "The dashed line joins the three recordings. It is a consistent cut: the $30 crosses it forwards, and no message crosses it backwards."
  highlight panel space-time
  afterwards "Turn on timestamps in the space-time diagram and compare events on either side of the cut."
  expect safe, snapshot/in-transit, snapshot/completed

  # never-happened: A state that never occurred (ends 560 ms)
  A snapshot records a state that the system could have passed through, even if it never did.
  with textbook, nodes 2
  0 ms    link n1>n2 latency 220 ms, c1 snapshot to n1  "Two branches have $100 each. n1 is asked for a snapshot, and its marker will be slow."
  40 ms   c2 transfer n2=10 to n1
  110 ms  "n1 recorded $100, and then sent $10 to n2. Its actual balance is now $90."
  130 ms  c3 transfer n1=30 to n2
  190 ms  "Only now does n2 send $30 to n1, which leaves it with $70."
  350 ms  "The snapshot is complete: n1 has $100, n2 has $70, and $30 is in transit."
  question "Was the bank ever in exactly this state?" option 2
  - "Yes, at the moment when n2 recorded its balance" -> "Not quite. By then n1 had $120, and $10 was in transit."
  - "No, at no moment between start and completion" -> "Correct. n1’s balance fell to $90 before n2’s fell to $70."
  450 ms  "The two sends are concurrent. In the opposite order, which neither branch could distinguish, the recorded state would have occurred."
  highlight panel vector-timestamps
  500 ms  "The current state is reachable from the recorded one. A stable property, such as deadlock, that holds in the snapshot therefore holds now."
  expect safe, snapshot/in-transit

  # overtaking: Why channels must be FIFO (ends 520 ms)
  A transfer overtakes a marker, and the cut becomes inconsistent.
  with textbook, nodes 2
  0 ms    c1 snapshot to n1  "Two branches have $100 each. This network can reorder messages."
  60 ms   delay n1>n2#1 by 200 ms, c2 transfer n2=30 to n1
  120 ms  "n1 recorded $100 and then sent $30. The marker is delayed, so the transfer will reach n2 first."
  question "How much money will the snapshot contain?" outcome c1 1
  - "$170" is 170 -> "Not quite. Money would go missing if a marker overtook an earlier transfer."
  - "$200" is 200 -> "Not quite. n2 cannot tell that the $30 was sent after n1 recorded."
  - "$230" is 230 -> "Correct. The $30 is in both recorded balances."
  400 ms  "n2 recorded $130. The red transfer crosses the cut backwards: the snapshot contains its receipt but not its sending."
  highlight panel space-time
  afterwards "Switch on reliable FIFO channels in Setup, and the snapshot contains $200."
  expect not snapshot/consistent-cut, not snapshot/conserves

  # crashed-branch: A snapshot needs every process (ends 520 ms)
  The algorithm does not tolerate a crash.
  with textbook
  0 ms    crash n3, c1 snapshot to n1  "n3 has crashed, and n1 is asked for a snapshot."
  question "Can n1 and n2 complete the snapshot?" option 2
  - "Yes, because they are a majority of the branches" -> "Not quite. The branches are not replicas: only n3 knows its balance."
  - "No, because they never receive a marker from n3" -> "Correct. Each branch needs a marker on every incoming channel."
  400 ms  "n1 and n2 are still recording their channels from n3. Without its marker, they cannot know whether money is on its way."
  expect snapshot/conserves, not snapshot/completed

  # Late markers (ends 500 ms)
  with textbook, nodes 2
  without snapshot/marker-first would violate snapshot/consistent-cut
  0 ms    c1 snapshot to n1
  20 ms   c2 transfer n2=30 to n1
  70 ms   "n1 sends $30 just after recording. Unless its marker goes first, both recorded balances include that money."

  # Money in transit (ends 500 ms)
  with textbook, nodes 2
  without snapshot/record-channels would violate snapshot/conserves
  0 ms    c1 snapshot to n1, c2 transfer n1=30 to n2
  60 ms   "The $30 and the marker pass each other. Neither recorded balance includes the money, so only the channel state can."

  # Recording past the marker (ends 700 ms)
  with textbook
  without snapshot/stop-at-marker would violate snapshot/conserves
  0 ms    link n3>n1 latency 200 ms, c1 snapshot to n1
  100 ms  c2 transfer n1=30 to n2
  160 ms  "n2 sends $30 after its marker. If n1 is still recording that channel, the money is counted twice."
`;

import { defineStories, type StoryWords } from '../../../kit/internal.ts';
import { rules, twoGeneralsParameters } from '../paper.ts';
import { coverage, properties } from '../properties/properties.ts';

/** Settings shared by the stories. */
const storyWords: StoryWords = {
  settings: {
    // Every messenger takes 20 ms, and dawn comes 200 ms after the order.
    'by-hand': {
      nodes: 2,
      clients: [{}],
      network: { latencyMicros: [20_000, 20_000] },
      parameters: { dawn: 200_000 },
    },
  },
};

/** The library stories, including a counterexample for each rule. The first is the default. */
export const library = defineStories(
  `
  # playground: Repeated attacks over a lossy link (opens 420 ms, ends 1 h)
  About one message in six is lost, so eventually one general attacks alone. Change their plan and try again.
  with seed 1, nodes 2, c1 put on order every 100 ms to 200 ms, latency 20 ms to 40 ms, loss 0.16, dawn 300 ms
  expect not two-generals/both-or-none, two-generals/attacked

  # first-visit: The two generals problem (ends 1.6 s)
  Two armies must attack together, but their only link can lose messages. Can acknowledgements guarantee agreement?
  with by-hand
  0 ms                                    "The two generals problem: n1 and n2 must both attack or both stay in camp. Their link is unreliable, because any messenger can be captured."
  highlight n1, n2
  100 ms  c1 put order=attack to n1       "c1 asks general n1 to arrange a coordinated attack at dawn."
  highlight n1
  130 ms                                  "n1 sends the order to n2. To avoid attacking alone, n1 will attack only if an acknowledgement arrives."
  highlight n1>n2#1
  150 ms                                  "n2 has received the order and will attack. It sends an acknowledgement (ACK), since n1 cannot otherwise know that the order arrived."
  highlight n2>n1#1
  330 ms                                  "Both messages arrived, so both generals attack at dawn. Validity requires this outcome whenever no message is lost."
  highlight n1, n2
  500 ms  c1 put order=attack to n1
  525 ms                                  "On the second day, the generals follow the same protocol: one order and one acknowledgement."
  530 ms  drop n1>n2#2                    "This time the messenger is captured, so n1’s order is lost."
  question "What happens at dawn?" option 2
  - "Only n1 attacks, as it planned" -> "n1 attacks only after an acknowledgement, and n2 has no order to acknowledge."
  - "Neither of the generals attacks" -> "n2 has no order, and n1 has no acknowledgement."
  730 ms                                  "Neither general attacks. They miss the battle, but agreement holds because both act in the same way."
  highlight n1, n2
  900 ms  c1 put order=attack to n1
  930 ms                                  "On the third day, the generals try the same protocol again, and n1 sends a new order."
  950 ms  drop n2>n1#2                    "The order reached n2, but the acknowledgement is lost."
  question "What happens at dawn this time?" option 2
  - "Both generals attack" -> "n1 receives no acknowledgement, exactly as on the second day, so it stays in camp again."
  - "Only n2 attacks" -> "n1 stays in camp without an acknowledgement, and n2 cannot tell that it was lost."
  1.13 s                                  "n2 attacks alone, which violates agreement. To n1, a lost acknowledgement is indistinguishable from a lost order."
  highlight n2
  1.3 s                                   "n2 attacked without knowing that its ACK was lost. A possible fix is a third message: n1 confirms the ACK, and n2 attacks only after that confirmation."
  question "Would a third message guarantee agreement?" option 2
  - "Yes, both would know of the order" -> "The third message can be lost too. Then n1 attacks while n2 stays in camp."
  - "No, that message could be lost too" -> "It only moves the risk to n1, which cannot know whether the third message arrived."
  1.5 s                                   "The sender of the last message never knows whether it arrived. No finite exchange creates common knowledge, so no protocol guarantees a coordinated attack."
  highlight n1<>n2
  expect not two-generals/both-or-none
  afterwards "Test your own plan in the figure’s “Which messenger decides?” tab, or see “Ten messages”."

  # one-order: An order without acknowledgement (ends 500 ms)
  n1 attacks unconditionally, so a single lost message violates agreement.
  with by-hand, chain 1, firstNeeds 0
  0 ms                                    "In the simplest protocol, n1 sends one order and always attacks. n2 attacks if the order arrives."
  100 ms  c1 put order=attack to n1
  130 ms  drop n1>n2#1                    "The order is lost, and n1 has no way to detect the loss."
  330 ms                                  "n1 attacks alone. A single lost message has violated agreement."
  highlight n1
  expect not two-generals/both-or-none

  # order-and-ack: A lost acknowledgement (ends 500 ms)
  Waiting for an acknowledgement protects n1 but moves the risk to n2.
  with by-hand
  0 ms                                    "n1 attacks only if its order is acknowledged. n2 attacks if the order arrives."
  100 ms  c1 put order=attack to n1
  150 ms  drop n2>n1#1                    "The order reached n2, but the acknowledgement is lost."
  330 ms                                  "n2 attacks alone. The acknowledgement only moved the risk from one general to the other."
  highlight n2
  expect not two-generals/both-or-none

  # ten-in-turn: Ten messages (ends 700 ms)
  Each general waits for five messages. Losing the last of the ten still violates agreement.
  with by-hand, chain 10, firstNeeds 5, secondNeeds 5, dawn 300 ms
  0 ms                                    "The generals exchange an order and nine acknowledgements. Each attacks only after receiving five messages."
  100 ms  c1 put order=attack to n1
  290 ms                                  "Every message so far has arrived. ACK 8 is the last that n2 needs in order to attack."
  highlight n1>n2#5
  310 ms  drop n2>n1#5                    "The last message, ACK 9, is lost, leaving n1 one short."
  430 ms                                  "n2 attacks alone. To n2, this run is indistinguishable from one in which all ten messages arrived."
  highlight n2
  expect not two-generals/both-or-none

  # many-at-once: Redundant messengers (ends 20 s)
  Three messengers carry each order. With 10% independent loss, all three fail once in a thousand battles.
  with by-hand, seed 3, chain 1, firstNeeds 0, messengers 3, loss 0.1, c1 put on order every 10 ms to 20 ms
  0 ms                                    "n1 sends three copies of each order. With 10% independent loss, the risk of attacking alone falls to 0.1%, but never to zero."
  highlight n1, n2
  18 s                                    "After about sixty battles, neither general has attacked alone. With a single messenger, about six failures would be expected."
  expect safe

  # last-message: Two generals and two-phase commit (ends 600 ms)
  PREPARE, YES and COMMIT form a three-message exchange whose last message can also be lost.
  with by-hand, chain 3, secondNeeds 2
  0 ms                                    "Read these three messages as two-phase commit: n1 sends PREPARE, n2 votes YES, and n1 sends COMMIT."
  100 ms  c1 put order=attack to n1
  170 ms  drop n1>n2#2                    "The third message, COMMIT, is lost. n2 has voted YES but does not learn the decision."
  330 ms                                  "The generals must decide by dawn even if a message is lost, and here n1 attacks alone. Two-phase commit stays safe by blocking until the decision arrives."
  highlight n1, n2
  expect not two-generals/both-or-none
  afterwards "Waiting for certainty does not help the generals either. See also “Common knowledge”."

  # No acknowledgements (ends 500 ms)
  with by-hand
  without two-generals/answer would violate two-generals/both-or-none
  0 ms                                    "n1 attacks only after an acknowledgement. If n2 never sends one, n2 attacks alone even when no message is lost."
  100 ms  c1 put order=attack to n1

  # until-sure: Common knowledge (ends 700 ms)
  Generals who wait for common knowledge never attack, even if every message arrives.
  with by-hand, chain 9, dawn 250 ms
  without two-generals/dare violates two-generals/validity
  0 ms                                    "Suppose that each general attacks only when certain that the other will. This requires common knowledge of the plan."
  100 ms  c1 put order=attack to n1
  250 ms                                  "n1 knows that n2 knows that n1 knows the plan. Each acknowledgement adds one level, but common knowledge needs infinitely many."
  highlight n1, n2
  380 ms                                  "All nine messages arrived without creating common knowledge. Generals who wait for it never attack, which violates validity."
  highlight n1, n2
  `,
  {
    id: 'two-generals',
    monitors: [...properties, ...coverage],
    parameters: twoGeneralsParameters,
    rules,
    storyWords,
  },
);

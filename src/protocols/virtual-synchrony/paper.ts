import {
  booleanParameter,
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  integerParameter,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing(
  'Kenneth Birman, André Schiper and Pat Stephenson, Lightweight Causal and Atomic Group Multicast, 1991',
);

export const parameters = defineParameters({
  order: choiceParameter({
    label: 'Delivery order',
    explanation:
      'FIFO keeps each sender’s order. Causal also delivers causes before effects. Total sends every message through a sequencer.',
    choices: { total: 'Total (ABCAST)', causal: 'Causal (CBCAST)', fifo: 'FIFO (FBCAST)' },
  }),
  uniform: booleanParameter({
    label: 'Uniform delivery',
    explanation: 'Members deliver a message only once all of them have received it.',
    default: false,
  }),
  founders: integerParameter({
    label: 'Initial members',
    explanation:
      'The number of servers in the first view, or 0 for all. The others wait for a client’s join operation.',
    default: 0,
    range: [0, 12],
  }),
  heartbeatInterval: durationParameter({
    label: 'Heartbeat interval',
    explanation: 'How often members acknowledge messages, retransmit and check the membership.',
    defaultMillis: 100,
    roundTrips: 1,
    multipliedBy: 'missedHeartbeats',
    isAdvisory: true,
    timing: 'interval',
  }),
  missedHeartbeats: integerParameter({
    label: 'Missed heartbeats',
    explanation:
      'A member is suspected after this many intervals without a heartbeat. A flush waits equally long for its reply.',
    default: 3,
    range: [2, 100],
  }),
  unorderedTopics: booleanParameter({
    label: 'Topics without total order',
    explanation:
      'Accepts operations on topics under FIFO and causal order too. Members can then disagree on a topic’s views.',
    default: false,
    needs: { order: ['causal', 'fifo'] },
  }),
});
export type Parameters = ParameterValues<typeof parameters>;

/** The rules that a scenario can switch off. */
export const rules = defineRules('virtual-synchrony', cite, {
  'fifo-delay': {
    title: 'Wait for the sender’s earlier messages',
    section: '§5.1',
    claim:
      'A member holds a message back until it has delivered the sender’s earlier ones. Otherwise a retransmission could reverse their order.',
  },
  'causal-delay': {
    title: 'Wait for causal predecessors',
    section: '§5.1',
    claim:
      'A member holds a message back until it has delivered everything in its vector timestamp. Otherwise an answer could precede its question.',
  },
  'one-sequencer': {
    title: 'Use one sequencer per view',
    modes: { order: ['total'] },
    section: '§5.2',
    claim:
      'For total order, the oldest member numbers all messages. Otherwise members could deliver concurrent messages in different orders.',
  },
  'flush-before-view': {
    title: 'Flush unstable messages',
    section: '§5.5',
    claim:
      'Survivors exchange their unstable messages before installing a view. Otherwise a crashed sender’s message could reach only some of them.',
  },
  'stop-sending-in-flush': {
    title: 'Stop sending during a flush',
    section: '§5.5',
    claim:
      'After FLUSH-OK, a member keeps new messages for the next view. Otherwise it would deliver messages that the flush has missed.',
  },
  'majority-of-last-view': {
    title: 'Require a majority of the last view',
    section: '§4.1, adapted',
    claim:
      'A majority of the current view must accept the next one. Otherwise both sides of a partition could continue as the group.',
  },
  'adopt-proposed-view': {
    title: 'Finish an interrupted view change',
    section: '§4.1, adapted',
    claim:
      'A new coordinator adopts the latest view that a member has accepted, because its predecessor may already have installed that view.',
  },
  'state-transfer': {
    title: 'Transfer the state to joiners',
    section: '§4.1, adapted',
    claim:
      'A new or returning member replaces its state with the group’s state at the view change. Otherwise it would lack earlier updates.',
  },
});
export type RuleId = (typeof rules)[number]['id'];

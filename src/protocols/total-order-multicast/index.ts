import {
  defineProtocol,
  holdsUnder,
  ms,
  type Protocol,
  violatedUnder,
} from '../../kit/internal.ts';
import {
  crashStopFaults,
  holdsOverChannels,
  measureMessages,
} from '../families/timestamps/fixed-group.ts';
import { clockForm, readClock } from '../families/timestamps/initial-clock.ts';
import { memberNode } from './algorithm/node.ts';
import { cite, parameters, rules, TOTAL_ORDERING } from './paper.ts';
import { deadlineMicros } from './properties/liveness.ts';
import { monitors } from './properties/properties.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  whyNot,
} from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { stories, storyWords } from './teaching/scenarios.ts';

const TOTAL_ORDER = 'total-order-multicast/total-order';
const INTEGRITY = 'total-order-multicast/integrity';
const FIFO_ORDER = 'total-order-multicast/fifo-order';
const LIVENESS = 'total-order-multicast/liveness';

/** Total order multicast without a sequencer, by Lamport timestamps or by agreed priorities. */
export const totalOrderMulticast: Protocol = defineProtocol({
  id: 'total-order-multicast',
  title: 'Total order multicast',
  summary:
    'All servers deliver messages in the same order without a sequencer, by Lamport timestamps or by agreeing on priorities.',
  family: 'Broadcast and groups',
  paper: cite(TOTAL_ORDERING),
  uncheckedSources: ['Birman and Joseph (1987)'],
  node: memberNode,
  parameters,
  rules,
  monitors,
  guarantees: [
    ...[TOTAL_ORDER, INTEGRITY, FIFO_ORDER].flatMap((id) => holdsOverChannels(id, crashStopFaults)),
    ...[TOTAL_ORDER, INTEGRITY].map((id) =>
      holdsUnder(
        id,
        crashStopFaults.filter((fault) => fault !== 'duplication'),
        { algorithm: 'isis', reliableChannels: false },
      ),
    ),
    violatedUnder(TOTAL_ORDER, ['reordering'], { algorithm: 'lamport', reliableChannels: false }),
    violatedUnder(FIFO_ORDER, ['reordering'], { algorithm: 'isis', reliableChannels: false }),
    ...holdsOverChannels(
      LIVENESS,
      crashStopFaults.filter((fault) => fault !== 'crashes'),
    ),
    violatedUnder(LIVENESS, ['crashes']),
  ],
  search: { parameters: { algorithm: ['lamport', 'isis'] } },
  stories,
  storyWords,
  measuring: measureMessages('multicast-messages'),
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    lettered: 'multicast(value)',
    race: ['deposit()', 'interest()'],
    checksDeadlines: true,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Deposit', kind: 'deposit()' },
      { label: 'Add interest', kind: 'interest()' },
      { label: 'Multicast', kind: 'multicast(value)' },
    ],
    settings: (_, values) => ({ attempts: 1, timeoutMicros: deadlineMicros(values) + ms(100) }),
  },
  cluster: {
    readDisk: readClock,
    diskForm: clockForm,
    sizes: { choices: [3, 4, 5], minimum: 2, maximum: 9 },
  },
  replicas: {
    data: replicaData,
    fields: ['balance', 'delivered'],
    convergesWithin: (_, values) => deadlineMicros(values),
  },
  presentation: {
    ...copyPresentation,
    roles: { names: { member: 'Member' }, ordinary: ['Member'] },
    epochName: 'priority',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

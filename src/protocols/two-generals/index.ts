import {
  defineProtocol,
  type Guarantee,
  holdsUnder,
  type Protocol,
  violatedUnder,
} from '../../kit/internal.ts';
import { twoGeneralsNode } from './algorithm/two-generals.ts';
import { cite, rules, twoGeneralsParameters } from './paper.ts';
import { coverage, properties } from './properties/properties.ts';
import { describeMessage, describeNode, describePart, narrate } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';
import { whyNot } from './teaching/why-not.ts';

/** The default plan: an order and one acknowledgement. */
const parameters = { chain: 2, firstNeeds: 1, secondNeeds: 1 };

/** Unreliable links are the premise of the problem, so agreement is never guaranteed. */
const guarantees: readonly Guarantee[] = [
  ...['two-generals/validity', 'two-generals/somebody-can-be-served'].map((id) =>
    holdsUnder(id, ['loss', 'cuts', 'duplication', 'reordering'], parameters),
  ),
  violatedUnder('two-generals/both-or-none', ['loss']),
  violatedUnder('two-generals/both-or-none', ['cuts']),
];

/** The two generals problem: agreement over a lossy link. */
export const twoGenerals: Protocol = defineProtocol({
  id: 'two-generals',
  title: 'Two generals',
  summary:
    'Two generals must attack together, but any message between them can be lost. No number of acknowledgements guarantees agreement.',
  family: 'Impossibility',
  paper: cite('the generals paradox'),
  uncheckedSources: ['Gray (1978)'],
  node: twoGeneralsNode,
  parameters: twoGeneralsParameters,
  rules,
  monitors: [...properties, ...coverage],
  guarantees,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    question: null,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
    // Only the user loses messengers.
    settings: { network: { latencyMicros: [20_000, 40_000] } },
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Send order', kind: 'put', task: 'send the order to' },
      { label: 'Read decision', kind: 'get' },
    ],
    operations: ['put', 'get'],
    readsReturn: 'beliefs',
    defaultWrite: { key: 'order', value: 'attack' },
    settings: (_servers, { dawn }) => ({ timeoutMicros: 3 * Number(dawn) }),
  },
  cluster: { needsLeader: false, sizes: { choices: [2], minimum: 2, maximum: 2 } },
  replicas: { data: replicaData, fields: ['decision'] },
  presentation: {
    ...copyPresentation,
    roles: { names: { 'first general': 'First general', 'second general': 'Second general' } },
    epochName: 'battle',
    logs: 'own',
    ringTimer: 'dawn',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

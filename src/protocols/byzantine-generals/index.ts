import {
  defineProtocol,
  type Guarantee,
  holdsUnder,
  type Protocol,
  violatedUnder,
} from '../../kit/internal.ts';
import { generalsNode } from './algorithm/byzantine-generals.ts';
import { behaviours } from './algorithm/traitors.ts';
import { cite, generalsParameters, rules } from './paper.ts';
import { coverage, safety } from './properties/properties.ts';
import { search } from './properties/search.ts';
import { describeMessage, describeNode, describePart, narrate } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';
import { whyNot } from './teaching/why-not.ts';

const agreement = 'byzantine-generals/agreement';
const faults = ['traitors', 'duplication'] as const;

/** The algorithms assume synchrony, so lost or late messages void the guarantees. */
const guarantees: readonly Guarantee[] = [
  ...safety.filter(({ id }) => id !== agreement).map(({ id }) => holdsUnder(id, faults)),
  // OM needs a default that is the same for every lieutenant.
  holdsUnder(agreement, faults, { messages: 'oral', tie: 'retreat' }),
  holdsUnder(agreement, faults, { messages: 'signed' }),
  violatedUnder('byzantine-generals/validity', ['cuts']),
].map((guarantee) => ({ ...guarantee, delayBound: 'round' }));

/** The oral and signed message algorithms for the Byzantine generals problem. */
export const byzantineGenerals: Protocol = defineProtocol({
  id: 'byzantine-generals',
  title: 'Byzantine generals',
  summary:
    'Loyal generals agree on an order in synchronous rounds, even if the commander is a traitor.',
  family: 'Byzantine agreement',
  paper: cite('OM(m)'),
  node: generalsNode,
  parameters: generalsParameters,
  rules,
  monitors: [...safety, ...coverage],
  guarantees,
  search,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  freePlay: {
    question: 'liars',
    loadTables: async () => (await import('./teaching/tables.ts')).tables,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  phases: async () => (await import('./teaching/phases.ts')).phases,
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Give order', kind: 'put', task: 'give the order to' },
      { label: 'Read decision', kind: 'get' },
    ],
    operations: ['put', 'get'],
    readsReturn: 'beliefs',
    defaultWrite: { key: 'plan', value: 'attack' },
  },
  cluster: { needsLeader: false, sizes: { choices: [3, 4, 7], minimum: 3, maximum: 10 } },
  replicas: { data: replicaData, fields: ['decision'] },
  byzantine: {
    behaviours,
    // OM needs n > 3m; SM works for any n.
    tolerates: (generals, { m, messages }) =>
      messages === 'signed' ? Number(m) : Math.min(Number(m), Math.floor((generals - 1) / 3)),
  },
  presentation: {
    ...copyPresentation,
    roles: {
      names: { commander: 'Commander', lieutenant: 'Lieutenant' },
      ordinary: ['Lieutenant'],
    },
    epochName: 'battle',
    logs: 'own',
    ringTimer: 'battleOver',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

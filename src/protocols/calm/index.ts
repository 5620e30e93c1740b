import {
  defineProtocol,
  fixedLatencies,
  type Guarantee,
  holdsUnder,
  measure,
  ms,
  narrator,
  nonByzantineFaults,
  type Protocol,
  seconds,
  violatedUnder,
} from '../../kit/internal.ts';
import { calmNode } from './algorithm/server.ts';
import { cite, parameters, rules } from './paper.ts';
import {
  confluent,
  coverage,
  detectsDeadlocks,
  liveness,
  noRetraction,
  safety,
} from './properties/properties.ts';
import { describeMessage, describeNode, describePart, whyNot } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { stories } from './teaching/scenarios.ts';

const holdsWithoutRetries = (cart: string): Guarantee => ({
  ...holdsUnder(noRetraction.id, nonByzantineFaults, { cart }),
  clientSettings: { attempts: 1 },
});

/** Monotone and non-monotone programs that illustrate the CALM theorem. */
export const calm: Protocol = defineProtocol({
  id: 'calm',
  title: 'CALM',
  summary:
    'Monotone programs give consistent answers without coordination. Non-monotone programs must wait until their input is complete.',
  family: 'Convergence',
  paper: cite('the CALM theorem'),
  node: calmNode,
  parameters,
  rules,
  monitors: [...safety, ...liveness, detectsDeadlocks, ...coverage],
  guarantees: [
    holdsWithoutRetries('disorderly'),
    // The manifest is lost if its client crashes.
    { ...holdsWithoutRetries('sealed'), needsSession: true },
    ...[confluent, ...liveness, detectsDeadlocks].map(({ id }) =>
      holdsUnder(id, nonByzantineFaults),
    ),
    ...safety.map(({ id }) => violatedUnder(id, [], { cart: 'destructive' })),
  ],
  search: { parameters: { cart: ['sealed', 'disorderly'], resendInterval: [ms(50), ms(200)] } },
  stories,
  storyWords: { settings: { textbook: { nodes: 3, ...fixedLatencies } } },
  measuring: () => {
    let count = 0;
    return {
      observe({ sent }) {
        count += sent.filter(
          ({ message: { type } }) => type === 'barrier' || type === 'barrierAck',
        ).length;
      },
      measures: () => [
        measure('coordination-messages', 'the number of barrier requests and replies', count),
      ],
    };
  },
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  freePlay: {
    race: ['insert', 'checkout(key)'],
    question: null,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  phases: async () => (await import('./teaching/phases.ts')).phases,
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      {
        label: 'Add item',
        kind: 'insert',
        key: 'cart',
        values: ['book', 'pen', 'lamp', 'mug', 'map', 'hat'],
      },
      { label: 'Remove item', kind: 'remove', key: 'cart', value: 'book' },
      { label: 'Check out', kind: 'checkout(key)', key: 'cart' },
      { label: 'Add edge', kind: 'edge(key+value)', key: 'A', value: 'B', opensForm: true },
      { label: 'Detect deadlock', kind: 'detect(key)', key: 'A' },
      { label: 'Collect garbage', kind: 'collect(key)', key: 'B' },
    ],
    defaultWrite: { key: 'cart', value: 'book' },
    // A retry at another server would be a second action. Each cart's manifest is a token.
    settings: () => ({ attempts: 1, tokens: 'key', timeoutMicros: seconds(2) }),
  },
  cluster: { sizes: { choices: [3, 4, 5], minimum: 2, maximum: 15 } },
  replicas: {
    data: replicaData,
    fields: ['received'],
    convergesWithin: (_servers, { resendInterval }) =>
      Math.max(seconds(1), 5 * Number(resendInterval)),
  },
  presentation: {
    ...copyPresentation,
    roles: { ordinary: ['Server'] },
    logs: 'own',
    describeNode,
    describeMessage,
    describePart,
    narrate: narrator(rules, cite, {
      onRestart: () => ({ text: 'restarts with the inputs on its disk' }),
    }),
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

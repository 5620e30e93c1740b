import {
  defineProtocol,
  fixedLatencies,
  holdsUnder,
  ms,
  narrator,
  nonByzantineFaults,
  type Protocol,
  seconds,
  violatedUnder,
} from '../../kit/internal.ts';
import { INSUFFICIENT_FUNDS } from './algorithm/account.ts';
import { dataCentreNode } from './algorithm/data-centre.ts';
import { cite, parameters, rules } from './paper.ts';
import { coverage, noOverdraft, properties } from './properties/properties.ts';
import { describeMessage, describeNode, describePart, whyNot } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { stories } from './teaching/scenarios.ts';

/** A geo-replicated bank account with causal deposits and strong withdrawals. */
export const mixedConsistency: Protocol = defineProtocol({
  id: 'mixed-consistency',
  revision: 2,
  formerParameters: { 1: { sessions: false, patientBallots: false } },
  title: 'Mixed consistency',
  summary:
    'Causal and strong operations share one store, as in RedBlue and UniStore. Deposits are local, and a majority orders withdrawals.',
  family: 'Causal consistency',
  paper: cite('§4'),
  uncheckedSources: ['Li and others (2012)'],
  node: dataCentreNode,
  parameters,
  rules,
  monitors: [noOverdraft, ...properties, ...coverage],
  guarantees: [
    holdsUnder(noOverdraft.id, nonByzantineFaults, { withdrawals: 'strong' }),
    violatedUnder(noOverdraft.id, [], { withdrawals: 'causal' }),
    ...properties.map(({ id }) => holdsUnder(id, nonByzantineFaults)),
  ],
  search: { parameters: { syncInterval: [ms(100), ms(200), ms(400)] } },
  stories,
  storyWords: { settings: { textbook: { nodes: 3, ...fixedLatencies } } },
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    race: ['withdraw(value)', 'withdraw(value)'],
    question: null,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    applicationErrors: [INSUFFICIENT_FUNDS],
    namedOperations: [
      { label: 'Deposit', kind: 'deposit(value)', value: '100' },
      { label: 'Withdraw', kind: 'withdraw(value)', value: '80' },
      { label: 'Read balance', kind: 'balance()' },
    ],
    // A retry at another data centre could pay a causal withdrawal that the first one refused.
    settings: () => ({ attempts: 1, timeoutMicros: seconds(2) }),
  },
  cluster: { needsLeader: false, sizes: { choices: [3, 5], minimum: 2, maximum: 9 } },
  replicas: {
    data: replicaData,
    fields: ['streams', 'balance'],
    convergesWithin: (_servers, { syncInterval }) => Math.max(seconds(2), 5 * Number(syncInterval)),
  },
  presentation: {
    ...copyPresentation,
    roles: { names: { 'data centre': 'Data centre' } },
    logs: 'own',
    ringTimer: 'sync',
    describeNode,
    describeMessage,
    describePart,
    narrate: narrator(rules, cite, {
      onRestart: () => ({
        text: 'restarts with the updates, the balance and the Paxos votes on its disk',
      }),
    }),
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

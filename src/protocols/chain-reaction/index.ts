import { defineProtocol, type Protocol } from '../../kit/internal.ts';
import { globalReplicas, layoutOf } from '../families/causal/data-centres.ts';
import {
  causalGuarantees,
  retransmissionTerms,
  sessionClientSettings,
} from '../families/causal/monitors.ts';
import { describeCentrePart } from '../families/causal/presentation.ts';
import { clockForm, readClock } from '../families/timestamps/initial-clock.ts';
import { serverNode } from './algorithm/server.ts';
import { chainOf } from './algorithm/state.ts';
import { cite, parameters, rules } from './paper.ts';
import { guaranteed, monitors } from './properties/properties.ts';
import { search } from './properties/search.ts';
import { describeMessage, describeNode, narrate, topology, whyNot } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';

/** Causal+ consistency on chain replication, after ChainReaction. */
export const chainReaction: Protocol = defineProtocol({
  id: 'chain-reaction',
  title: 'ChainReaction',
  summary:
    'A causal+ variant of chain replication: a write returns after k replicas, and a client reads from any replica known to have what it has seen.',
  revision: 2,
  family: 'Causal consistency',
  paper: cite('the design'),
  node: serverNode,
  parameters,
  rules,
  monitors,
  guarantees: causalGuarantees(guaranteed),
  search,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  uncheckedSources: ['Almeida, Leitão and Rodrigues (2013)'],
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    question: null,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    operations: ['put', 'get'],
    settings: () => ({ ...sessionClientSettings, firstServer: 'sticky' }),
  },
  cluster: {
    readDisk: readClock,
    diskForm: clockForm,
    membership: 'shrinking',
    regionsParameter: 'dataCentres',
    sizes: { choices: [3, 4, 6], minimum: 2, maximum: 15 },
  },
  replicas: {
    data: replicaData,
    fields: ['store'],
    ofKey: (state, key) => {
      const { self } = serverNode.of(state);
      return globalReplicas(layoutOf(self), key, self.parameters.chainLength);
    },
    convergesWithin: (_, values) => retransmissionTerms.within({ nodes: [], parameters: values }),
  },
  presentation: {
    ...copyPresentation,
    roles: { names: { replica: 'Replica' }, ordinary: ['Replica'] },
    describeNode,
    describeMessage,
    describePart: describeCentrePart(serverNode.of, (state, key) => {
      const server = serverNode.of(state);
      return chainOf(server, key).slice(0, server.self.parameters.k);
    }),
    narrate,
    whyNot,
    topology,
    epochName: 'version',
    logs: 'own',
    ringTimer: 'checkDue',
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

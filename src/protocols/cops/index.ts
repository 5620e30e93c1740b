import { defineProtocol, type Protocol } from '../../kit/internal.ts';
import {
  centreOf,
  globalReplicas,
  layoutOf,
  ringReplicas,
} from '../families/causal/data-centres.ts';
import {
  causalGuarantees,
  retransmissionTerms,
  sessionClientSettings,
} from '../families/causal/monitors.ts';
import { describeCentrePart } from '../families/causal/presentation.ts';
import { clockForm, readClock } from '../families/timestamps/initial-clock.ts';
import { copsNode, operations } from './algorithm/server.ts';
import { cite, parameters, rules } from './paper.ts';
import { guaranteed, monitors } from './properties/properties.ts';
import { search } from './properties/search.ts';
import { describeMessage, describeNode, narrate, whyNot } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';

/** COPS with get transactions (COPS-GT). */
export const cops: Protocol = defineProtocol({
  id: 'cops',
  title: 'COPS',
  summary:
    'Each data centre serves its clients locally, and makes a replicated write visible only after the writes that it depends on.',
  family: 'Causal consistency',
  paper: cite('§4'),
  node: copsNode,
  parameters,
  rules,
  monitors,
  guarantees: causalGuarantees(guaranteed),
  search,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    keys: ['x', 'y'],
    question: 'both-sides',
    loadTables: async () => (await import('./teaching/tables.ts')).tables,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Write', kind: 'put' },
      { label: 'Read', kind: 'get' },
      { label: 'Read both', kind: 'getAll' },
    ],
    operations,
    settings: () => sessionClientSettings,
  },
  cluster: {
    readDisk: readClock,
    diskForm: clockForm,
    regionsParameter: 'dataCentres',
    sizes: { choices: [2, 4, 6], minimum: 2, maximum: 15 },
  },
  replicas: {
    data: replicaData,
    fields: ['store'],
    ofKey: (state, key) => globalReplicas(layoutOf(copsNode.of(state).self), key, 1),
    convergesWithin: (_, values) => retransmissionTerms.within({ nodes: [], parameters: values }),
  },
  presentation: {
    ...copyPresentation,
    roles: { names: { replica: 'Replica' }, ordinary: ['Replica'] },
    describeNode,
    describeMessage,
    describePart: describeCentrePart(copsNode.of, (state, key) => {
      const { self } = copsNode.of(state);
      return ringReplicas(layoutOf(self), centreOf(layoutOf(self), self.id), key, 1);
    }),
    narrate,
    whyNot,
    epochName: 'version',
    logs: 'own',
    ringTimer: 'checkDue',
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

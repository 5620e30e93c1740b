import {
  defineProtocol,
  expectOrder,
  holdsUnder,
  inKeyOrder,
  nonByzantineFaults,
  type Protocol,
  seconds,
  violatedUnder,
} from '../../kit/internal.ts';
import { zabOperations } from './algorithm/clients.ts';
import { zabNode } from './algorithm/zab.ts';
import { cite, rules, zabParameters } from './paper.ts';
import { coverage, liveness, safety } from './properties/properties.ts';
import { search } from './properties/search.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  topology,
  whyNot,
} from './teaching/explain.ts';
import { diskForm, findUnreachable, readDisk } from './teaching/initial-disk.ts';
import { quorumPairing } from './teaching/quorums.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';

const clientSettings = { tokens: 'session' } as const;

/** ZooKeeper's atomic broadcast, with its leader election and local reads. */
export const zab: Protocol = defineProtocol({
  id: 'zab',
  title: 'Zab (ZooKeeper)',
  summary:
    'A leader synchronises a quorum with its history, then broadcasts state changes in order. Any server answers reads.',
  family: 'Consensus',
  paper: cite('§IV'),
  node: zabNode,
  parameters: zabParameters,
  checkTimeouts: expectOrder(zabParameters, [
    {
      smaller: 'tickTime',
      larger: 'syncLimit',
      consequence: 'so followers would leave a healthy leader',
    },
  ]),
  rules,
  monitors: [...safety, liveness, ...coverage],
  guarantees: [
    ...[...safety.map(({ id }) => id), 'no-lost-writes'].map((id) =>
      holdsUnder(id, nonByzantineFaults),
    ),
    // Local reads are ordered only by the last zxid that the client has seen.
    { ...holdsUnder('sequential', nonByzantineFaults), needsSession: true, clientSettings },
    violatedUnder('linearizable', [], { syncBeforeRead: false }),
    violatedUnder('linearizable', ['cuts'], { syncBeforeRead: true }),
  ],
  search,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    loadTables: async () => (await import('./teaching/tables.ts')).tables,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: { operations: zabOperations, settings: () => clientSettings },
  cluster: {
    readDisk,
    diskForm,
    findUnreachable,
    needsLeader: true,
    sizes: { choices: [3, 5, 7], minimum: 2, maximum: 25 },
  },
  replicas: {
    data: replicaData,
    fields: ['store'],
    content: (state) => inKeyOrder(zabNode.of(state).store.values),
    convergesWithin: (_, { syncLimit }) => Math.max(seconds(1), 4 * Number(syncLimit)),
  },
  presentation: {
    ...copyPresentation,
    quorumPairing,
    roles: { names: { follower: 'Follower', leader: 'Leader' }, ordinary: ['Follower'] },
    epochName: 'epoch',
    ringTimer: 'syncTimeout',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    topology,
    loadFigure: () => import('./teaching/figure.ts'),
    loadElection: () => import('./teaching/election.ts'),
  },
});

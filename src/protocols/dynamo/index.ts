import {
  defineProtocol,
  type Guarantee,
  holdsUnder,
  nonByzantineFaults,
  type Protocol,
  violatedUnder,
} from '../../kit/internal.ts';
import { dynamoNode } from './algorithm/dynamo.ts';
import { checkParameters, cite, dynamoParameters, rules } from './paper.ts';
import { convergesWithin, coverage, replicasOfKey, safety } from './properties/properties.ts';
import { search } from './properties/search.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  rolesForKeys,
} from './teaching/explain.ts';
import { diskForm, readDisk } from './teaching/initial-disk.ts';
import { quorumPairing } from './teaching/quorums.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';
import { topology } from './teaching/topology.ts';
import { findUnreachable } from './teaching/unreachable.ts';
import { whyNot } from './teaching/why-not.ts';

/** Dynamo guarantees availability and convergence, but not linearizability. */
const guarantees: readonly Guarantee[] = [
  holdsUnder('dynamo/one-dot-one-value', nonByzantineFaults),
  holdsUnder('dynamo/w-have-it', nonByzantineFaults),
  holdsUnder('dynamo/homes-agree', nonByzantineFaults),
  holdsUnder('dynamo/somebody-can-be-served', nonByzantineFaults),
  holdsUnder('dynamo/only-what-was-read-goes', nonByzantineFaults, { versions: 'dotted' }),
  holdsUnder('dynamo/no-false-sibling', nonByzantineFaults, { versions: 'dotted' }),
  {
    ...holdsUnder('no-lost-writes', nonByzantineFaults, { versions: 'dotted' }),
    deleteBound: 'tombstoneGrace',
  },
  violatedUnder('no-lost-writes', [], { versions: 'lww' }),
  violatedUnder('dynamo/only-what-was-read-goes', [], { versions: 'lww' }),
  violatedUnder('dynamo/no-false-sibling', [], { versions: 'vector' }),
  violatedUnder('linearizable', []),
  // A replica that is unreachable for longer than the grace period resurrects deleted values.
  violatedUnder('dynamo/deleted-stays-deleted', ['cuts']),
  violatedUnder('dynamo/deleted-stays-deleted', ['restarts']),
];

/** Amazon's leaderless key-value store. */
export const dynamo: Protocol = defineProtocol({
  id: 'dynamo',
  revision: 3,
  title: 'Dynamo',
  summary:
    'A leaderless store that replicates each key on N nodes, by consistent hashing. Writes wait for W replicas and reads for R.',
  family: 'Quorum registers',
  paper: cite('section 4'),
  uncheckedSources: ['Preguiça et al. (2010)'],
  node: dynamoNode,
  parameters: dynamoParameters,
  checkParameters,
  rules,
  monitors: [...safety, ...coverage],
  guarantees,
  search,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    question: 'stale-read',
    loadTables: async () => (await import('./teaching/tables.ts')).tables,
    modes: ['N', 'R', 'W', 'quorum'],
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    operations: ['put', 'get', 'delete'],
    // Section 4.5: a load balancer picks any node. Clients keep one causal context per key.
    settings: () => ({ firstServer: 'random', nextServer: 'random', tokens: 'key' }),
  },
  cluster: {
    readDisk,
    diskForm,
    findUnreachable,
    sizes: { choices: [3, 5, 7], minimum: 1, maximum: 51 },
  },
  replicas: { data: replicaData, convergesWithin, ofKey: replicasOfKey, fields: ['items', 'self'] },
  presentation: {
    ...copyPresentation,
    quorumPairing,
    roles: {
      names: { replica: 'Replica', coordinator: 'Coordinator', fallback: 'Fallback' },
      ordinary: ['Replica'],
    },
    topology,
    epochName: 'server',
    logs: 'own',
    ringTimer: 'answersDue',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    rolesForKeys,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

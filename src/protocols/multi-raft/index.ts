import {
  defineProtocol,
  expectOrder,
  holdsUnder,
  nonByzantineFaults,
  type Protocol,
  seconds,
} from '../../kit/internal.ts';
import { multiRaftNode, multiRaftOperations } from './algorithm/multi-raft.ts';
import { REPLICATION_FACTOR } from './algorithm/ranges.ts';
import { groupsLedBy, routeFor } from './algorithm/state.ts';
import { cite, multiRaftParameters, rules } from './paper.ts';
import { measuring } from './properties/measures.ts';
import { coverage, liveness, safety } from './properties/properties.ts';
import { search } from './properties/search.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  whyNot,
} from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';

const ACROSS_GROUPS =
  'Each group has its own log, so an atomic operation on several keys needs two-phase commit on top.';

/** A sharded key-value store with one Raft group per range. */
export const multiRaft: Protocol = defineProtocol({
  id: 'multi-raft',
  title: 'Multi-Raft',
  summary:
    'The keys are divided into ranges, each replicated by its own Raft group. Ranges split to spread the load.',
  family: 'Consensus',
  paper: cite('§4.1'),
  node: multiRaftNode,
  parameters: multiRaftParameters,
  checkTimeouts: expectOrder(multiRaftParameters, [
    {
      smaller: 'heartbeatInterval',
      larger: 'electionTimeout',
      consequence: 'so followers would depose a healthy leader',
    },
  ]),
  rules,
  monitors: [...safety, liveness, ...coverage],
  guarantees: [...safety.map(({ id }) => id), 'linearizable'].map((id) =>
    holdsUnder(id, nonByzantineFaults),
  ),
  search,
  measuring,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    keys: ['b', 'm', 'x'],
    checksDeadlines: true,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    operations: multiRaftOperations,
    adminActions: ['split'],
    unsupported: { transaction: ACROSS_GROUPS, getAll: ACROSS_GROUPS },
  },
  cluster: {
    sizes: {
      choices: [3, 5, 7],
      minimum: REPLICATION_FACTOR,
      maximum: 15,
      because: 'Each group has three replicas.',
    },
    // In a story, `leader` is the server that leads the most groups.
    leader: (servers) =>
      servers
        .map(({ id, state }) => ({ id, led: groupsLedBy(multiRaftNode.of(state)).length }))
        .sort((a, b) => b.led - a.led)
        .find(({ led }) => led > 0)?.id ?? null,
  },
  replicas: {
    data: replicaData,
    fields: ['shards'],
    ofKey: (state, key) => routeFor(multiRaftNode.of(state), key).range.members,
    convergesWithin: (_, { electionTimeout }) => Math.max(seconds(1), 6 * Number(electionTimeout)),
  },
  presentation: {
    ...copyPresentation,
    roles: { names: { follower: 'Follower' }, ordinary: ['Follower'] },
    epochName: 'term',
    logs: 'own',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

import {
  defineProtocol,
  holdsUnder,
  nonByzantineFaults,
  type Protocol,
} from '../../kit/internal.ts';
import { plumtreeNode } from './algorithm/node.ts';
import { neighboursOf } from './algorithm/overlay.ts';
import { cite, parameters, rules } from './paper.ts';
import { BroadcastLog } from './properties/measures.ts';
import { coverage, guaranteed } from './properties/properties.ts';
import { search } from './properties/search.ts';
import { presentation } from './teaching/explain.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { stories } from './teaching/scenarios.ts';

/** Epidemic broadcast trees. */
export const plumtree: Protocol = defineProtocol({
  id: 'plumtree',
  title: 'Plumtree',
  summary:
    'Flooding is pruned to a spanning tree. The remaining links carry only message IDs, which detect and repair breaks in the tree.',
  family: 'Epidemics',
  paper: cite('§3.4'),
  node: plumtreeNode,
  parameters,
  rules,
  monitors: [...guaranteed, ...coverage],
  guarantees: guaranteed.map(({ id }) => holdsUnder(id, nonByzantineFaults)),
  search,
  stories,
  storyWords: { settings: {}, safe: guaranteed.map(({ id }) => id) },
  measuring: () => new BroadcastLog(),
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  freePlay: {
    lettered: 'broadcast(value)',
    race: null,
    question: null,
    // Corners of the grid, which a client can stand beside.
    settings: { clients: [{ prefers: 'n1' }, { prefers: 'n7' }] },
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  phases: async () => (await import('./teaching/phases.ts')).phases,
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  // A retry at another node would be a second broadcast.
  clients: {
    namedOperations: [
      { label: 'Broadcast', kind: 'broadcast(value)' },
      { label: 'Read delivered', kind: 'delivered()' },
    ],
    manualOperations: ['delivered()'],
    settings: () => ({ attempts: 1 }),
  },
  cluster: {
    sizes: { choices: [4, 6, 9, 25, 100], minimum: 2, maximum: 400 },
    neighbours: neighboursOf,
  },
  replicas: { data: replicaData },
  presentation: {
    ...presentation,
    ...copyPresentation,
    roles: { names: { peer: 'Peer' }, ordinary: ['Peer'] },
  },
});

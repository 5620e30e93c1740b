import {
  defineProtocol,
  holdsUnder,
  ms,
  type NodeState,
  type Protocol,
  violatedUnder,
} from '../../kit/internal.ts';
import { chordNode } from './algorithm/node.ts';
import { checkParameters, cite, MAX_SERVERS, parameters, rules } from './paper.ts';
import { monitors, ringInvariants } from './properties/properties.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  topology,
  whyNot,
} from './teaching/explain.ts';
import { copyPresentation } from './teaching/replicas.ts';
import { route } from './teaching/route.ts';
import { stories, storyWords } from './teaching/scenarios.ts';

const isMember = (state: NodeState): boolean => chordNode.of(state).role === 'member';

/** The Chord distributed hash table, with Zave's corrections. */
export const chord: Protocol = defineProtocol({
  id: 'chord',
  title: 'Chord',
  summary:
    'Nodes on a ring find the owner of a key in O(log N) hops, and repair their pointers as nodes join and fail.',
  family: 'Distributed hash tables',
  revision: 2,
  paper: cite('§4–5'),
  uncheckedSources: ['Zave (2017)'],
  node: chordNode,
  parameters,
  checkParameters,
  rules,
  monitors,
  guarantees: [
    ...[
      ...[
        ...ringInvariants.map(({ id }) => id),
        'chord/stabilises',
        'chord/fingers-converge',
        'chord/lookups-finish',
      ].map((id) => holdsUnder(id, ['crashes', 'restarts', 'duplication'])),
      holdsUnder('chord/correct-lookups', ['duplication'], { outsiders: 0 }),
    ].map((guarantee) => ({ ...guarantee, roundTripBound: 'answerTimeout' })),
    violatedUnder('chord/correct-lookups', [], { outsiders: 1 }),
    violatedUnder('chord/at-most-one-ring', ['cuts']),
  ],
  search: {
    parameters: {
      successors: [1, 2, 3],
      retransmissions: [0, 2],
      fingers: [true, true, false],
      stabilizeInterval: [ms(60), ms(200)],
    },
  },
  stories,
  storyWords,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  freePlay: {
    question: null,
    // The first member is asked, so the last one's key is the farthest that does not lead back to it.
    firstKey: (world) =>
      world.nodeIds
        .flatMap((id) => chordNode.read(world.node(id).state) ?? [])
        .findLast(({ role }) => role === 'member')
        ?.identifier.toString(),
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  phases: async () => (await import('./teaching/phases.ts')).phases,
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Look up', kind: 'lookup(key)', key: '54', canServe: isMember },
      {
        label: 'Join',
        kind: 'join()',
        canServe: (state) => chordNode.of(state).role === 'outside',
        unserved:
          'No running server is outside the ring. Choose how many start outside it in Setup.',
      },
      { label: 'Stabilise', kind: 'stabilize()', canServe: isMember },
    ],
    readsReturn: 'beliefs',
  },
  cluster: { sizes: { choices: [4, 6, 8, 10], minimum: 2, maximum: MAX_SERVERS } },
  replicas: { data: () => [] },
  presentation: {
    ...copyPresentation,
    roles: { names: { member: 'Member' }, ordinary: ['Member'] },
    route,
    logs: 'own',
    ringTimer: 'stabilize',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    topology,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

import {
  defineProtocol,
  type Guarantee,
  holdsUnder,
  inKeyOrder,
  nonByzantineFaults,
  type Protocol,
  seconds,
  violatedUnder,
} from '../../kit/internal.ts';
import { vrOperations } from './algorithm/normal-operation.ts';
import { initialDisk } from './algorithm/state.ts';
import { vrNode } from './algorithm/viewstamped-replication.ts';
import { checkParameters, checkTimeouts, cite, MIN_MEMBERS, rules, vrParameters } from './paper.ts';
import { latestConfiguration } from './properties/group.ts';
import { coverage, durability, liveness, safety } from './properties/properties.ts';
import { search } from './properties/search.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  whyNot,
} from './teaching/explain.ts';
import { diskForm, findUnreachable, readDisk } from './teaching/initial-disk.ts';
import { quorumPairing } from './teaching/quorums.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';

/** The paper needs no disk, but its recovery is unsafe for a replica that forgets its view number. */
const reasons: NonNullable<Guarantee['reasons']> = {
  'lost-writes': 'this model assumes that the view number and configuration survive on disk',
};

/** Viewstamped Replication Revisited, with its two known flaws corrected. */
export const viewstampedReplication: Protocol = defineProtocol({
  id: 'viewstamped-replication',
  revision: 2,
  title: 'Viewstamped Replication',
  summary:
    'Replicas take turns as primary and keep the log in memory. A restarted replica recovers it from the others.',
  family: 'Consensus',
  paper: cite('§4'),
  node: vrNode,
  parameters: vrParameters,
  checkParameters,
  checkTimeouts,
  rules,
  monitors: [...safety, durability, liveness, ...coverage],
  guarantees: [
    ...[...safety.map(({ id }) => id), 'linearizable'].map((id) => ({
      ...holdsUnder(id, nonByzantineFaults),
      reasons,
    })),
    { ...holdsUnder(durability.id, nonByzantineFaults, { storage: 'log' }), reasons },
    violatedUnder(durability.id, ['crashes', 'restarts'], { storage: 'view' }),
  ],
  search,
  stories: library,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  loadEvaluation: async () => (await import('./teaching/evaluation.ts')).evaluation,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    firstMembers: { parameter: 'founders' },
    loadTables: async () => (await import('./teaching/tables.ts')).tables,
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: { operations: vrOperations, adminActions: ['changeMembers'] },
  cluster: {
    readDisk,
    diskForm,
    findUnreachable,
    needsLeader: true,
    initialDisk: ({ storage }) => initialDisk(storage),
    sizes: {
      choices: [3, 5, 7],
      minimum: MIN_MEMBERS,
      maximum: 25,
      because: 'A smaller group cannot tolerate a failure.',
    },
  },
  replicas: {
    data: replicaData,
    fields: ['store'],
    content: (state) => inKeyOrder(vrNode.of(state).store.values),
    members: (servers) => latestConfiguration(servers.map(({ state }) => vrNode.of(state))).members,
    convergesWithin: (_, { viewChangeTimeout }) =>
      Math.max(seconds(1), 4 * Number(viewChangeTimeout)),
  },
  presentation: {
    ...copyPresentation,
    quorumPairing,
    roles: {
      names: { primary: 'Primary', backup: 'Backup', standby: 'Standby' },
      ordinary: ['Backup'],
    },
    epochName: 'view',
    ringTimer: 'viewTimeout',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
    loadElection: () => import('./teaching/election.ts'),
  },
});

import {
  defineProtocol,
  type Guarantee,
  holdsUnder,
  nonByzantineFaults,
  type Protocol,
  violatedUnder,
} from '../../kit/internal.ts';
import { findImpossibleCommit } from '../families/commit/initial-transaction.ts';
import { commitOptions, nonBlockingOptions } from '../families/commit/options.ts';
import { leaderStars } from '../families/stores/leader-stars.ts';
import { threePhaseNode } from './algorithm/three-phase-commit.ts';
import { checkTimeouts, cite, rules, threePhaseParameters } from './paper.ts';
import { coverage, properties } from './properties/properties.ts';
import { search } from './properties/search.ts';
import { describeMessage, describeNode, describePart, narrate } from './teaching/explain.ts';
import { diskForm, readDisk } from './teaching/initial-disk.ts';
import { copyPresentation, replicaData } from './teaching/replicas.ts';
import { library } from './teaching/scenarios.ts';
import { whyNot } from './teaching/why-not.ts';

const atomicity = 'three-phase-commit/atomicity';
const coexistence = 'three-phase-commit/coexistence';

/**
 * The basic termination protocol is safe only under crashes in a synchronous system. The majority
 * variants also tolerate partitions and delays.
 */
const guarantees: readonly Guarantee[] = [
  ...[...properties.map(({ id }) => id), 'no-lost-writes'].flatMap((id) => [
    {
      ...holdsUnder(id, ['crashes', 'restarts'], {
        termination: 'sites',
        onSilence: 'ask',
        missingAcknowledgements: 'commit',
      }),
      roundTripBound: 'answerTimeout',
    },
    // A quorum decides without the other sites, which may still be in any state.
    ...(id === coexistence ? [] : ['majority', 'enhanced']).map((termination) =>
      holdsUnder(id, nonByzantineFaults, { termination, onSilence: 'ask' }),
    ),
  ]),
  violatedUnder(coexistence, ['cuts'], { termination: 'majority' }),
  violatedUnder(coexistence, ['cuts'], { termination: 'enhanced' }),
  violatedUnder(atomicity, ['cuts'], { termination: 'sites' }),
  violatedUnder(atomicity, ['pauses'], { termination: 'sites' }),
  violatedUnder(atomicity, ['crashes'], { onSilence: 'alone' }),
];

/** Three-phase commit, with crash-only, majority and E3PC termination. */
export const threePhaseCommit: Protocol = defineProtocol({
  ...commitOptions,
  cluster: { ...commitOptions.cluster, readDisk, diskForm, findUnreachable: findImpossibleCommit },
  id: 'three-phase-commit',
  title: 'Three-phase commit',
  summary:
    'A pre-commit phase lets participants finish a transaction after the coordinator crashes, but a network partition can violate atomicity.',
  revision: 2,
  paper: cite('7.5'),
  uncheckedSources: ['Keidar and Dolev (1998)'],
  node: threePhaseNode,
  parameters: threePhaseParameters,
  checkTimeouts,
  rules,
  monitors: [...properties, ...coverage],
  guarantees,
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
  ...nonBlockingOptions(threePhaseNode.read),
  replicas: { ...commitOptions.replicas, data: replicaData },
  presentation: {
    ...copyPresentation,
    roles: { names: { coordinator: 'Coordinator' }, ordinary: ['Idle'] },
    topology: leaderStars(describeNode),
    epochName: 'transaction',
    logs: 'own',
    ringTimer: 'silence',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

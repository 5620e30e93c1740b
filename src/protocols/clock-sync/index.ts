import {
  defineProtocol,
  type Guarantee,
  holdsUnder,
  ms,
  type NodeState,
  nodeAndLinkFaults,
  type Protocol,
  starTopology,
  violatedUnder,
} from '../../kit/internal.ts';
import { clockNode } from './algorithm/node.ts';
import { isPoller, SOURCE } from './algorithm/state.ts';
import { checkParameters, cite, MAX_SERVERS, parameters, rules } from './paper.ts';
import { monitors, VOLATILE_CORRECTION } from './properties/properties.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  whyNot,
} from './teaching/explain.ts';
import { diskForm, readDisk } from './teaching/initial-disk.ts';
import { measureAnswers } from './teaching/questions.ts';
import { copyPresentation } from './teaching/replicas.ts';
import { route } from './teaching/route.ts';
import { stories, storyWords } from './teaching/scenarios.ts';

const withinDriftBound = (guarantee: Guarantee): Guarantee => ({
  ...guarantee,
  driftBound: 'driftPercent',
});

/** A clock stays within a bound only while its corrections arrive in time. */
const whileTimely = (property: string, algorithm?: string): Guarantee => ({
  ...withinDriftBound(
    holdsUnder(property, ['duplication'], algorithm === undefined ? undefined : { algorithm }),
  ),
  delayBound: 'maxDelay',
});

const canPoll = (state: NodeState): boolean => {
  const { self } = clockNode.of(state);
  return isPoller(self.id, self.parameters);
};

/** Cristian's algorithm, NTP and the Berkeley algorithm. */
export const clockSync: Protocol = defineProtocol({
  id: 'clock-sync',
  title: 'Clock synchronisation',
  summary:
    'Cristian’s algorithm, NTP and the Berkeley algorithm correct drifting clocks to within half a round trip.',
  family: 'Coordination',
  paper: cite('Cristian’s algorithm'),
  uncheckedSources: ['Cristian (1989)', 'Gusella and Zatti (1989)'],
  node: clockNode,
  parameters,
  checkParameters,
  rules,
  monitors,
  guarantees: [
    whileTimely('clock-sync/accuracy', 'cristian'),
    whileTimely('clock-sync/accuracy', 'ntp'),
    violatedUnder('clock-sync/accuracy', [], { algorithm: 'berkeley' }),
    violatedUnder('clock-sync/accuracy', ['cuts']),
    whileTimely('clock-sync/precision'),
    ...['cristian', 'berkeley'].map((algorithm) =>
      withinDriftBound({
        ...holdsUnder(
          'clock-sync/monotonicity',
          nodeAndLinkFaults.filter((fault) => fault !== 'restarts'),
          { algorithm },
        ),
        reasons: { restarts: VOLATILE_CORRECTION },
      }),
    ),
    violatedUnder('clock-sync/monotonicity', [], { algorithm: 'ntp' }),
    withinDriftBound(holdsUnder('clock-sync/error-bound', nodeAndLinkFaults)),
    withinDriftBound(holdsUnder('clock-sync/liveness', nodeAndLinkFaults)),
  ],
  search: { parameters: { driftPercent: [1, 2], pollInterval: [ms(150), ms(400)] } },
  stories,
  storyWords,
  measuring: measureAnswers,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: { loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Read clock', kind: 'time()' },
      { label: 'Synchronise', kind: 'sync()', canServe: canPoll },
    ],
  },
  cluster: {
    readDisk,
    diskForm,
    sizes: { choices: [2, 3, 4, 5], minimum: 2, maximum: MAX_SERVERS },
    needsLeader: false,
  },
  replicas: { data: () => [] },
  presentation: {
    ...copyPresentation,
    roles: { names: { 'time server': 'Time server', master: 'Master' }, ordinary: ['Server'] },
    logs: 'own',
    ringTimer: 'tick',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    route,
    topology: (cluster) => starTopology(cluster, ({ id }) => id === SOURCE),
    loadFigure: () => import('./teaching/figure.ts'),
  },
});

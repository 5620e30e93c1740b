import {
  coverageChecks,
  defineProperties,
  type EventRecord,
  formatDuration,
  type Micros,
  type Monitor,
  type MonitorSetup,
  type NodeId,
  settlingLiveness,
  violation,
} from '../../kit/internal.ts';
import { electionNode } from './node.ts';
import { cite, type Parameters } from './paper.ts';
import { outranks } from './state.ts';

const statements = defineProperties('leader-election', cite, {
  'one-leader': {
    title: 'One leader',
    section: 'correctness',
    claim:
      'Two servers never both lead for longer than a handover takes: one heartbeat interval plus the answer timeout.',
  },
  'highest-wins': {
    title: 'The highest running server wins',
    section: 'correctness',
    claim:
      'No server wins if a higher one has been running since the start, or for as long as an election can take: one answer timeout, or one per server in a ring.',
  },
  liveness: {
    title: 'Liveness',
    section: 'correctness',
    claim: 'If the running servers stay connected, each accepts the highest of them as leader.',
  },
});

const parametersOf = (run: Pick<MonitorSetup, 'parameters'>) => run.parameters as Parameters;
const isCrash = (record: EventRecord): boolean =>
  record.kind === 'intervention' && record.entry.intervention.kind === 'kill';
const leads = (state: EventRecord['after']): boolean => electionNode.read(state)?.role === 'leader';

const oneLeader: Monitor = {
  ...statements['one-leader'],
  kind: 'always',
  isAboutTime: true,
  isTimedSafety: true,
  watch: (setup) => {
    const handoverMicros =
      parametersOf(setup).heartbeatInterval + parametersOf(setup).answerTimeout;
    const leadsSince = new Map<NodeId, Micros>();
    return (record) => {
      const { after, atMicros, before, node } = record;
      const [first, second] = leadsSince;
      if (first && second && atMicros > second[1] + handoverMicros)
        return violation(
          [first[0], second[0]],
          `Split brain: ${first[0]} and ${second[0]} have both been leader for more than ${formatDuration(handoverMicros)}.`,
        );
      if (node === null || (before === after && !isCrash(record))) return null;
      if (isCrash(record) || !leads(after)) leadsSince.delete(node);
      else if (!leadsSince.has(node)) leadsSince.set(node, atMicros);
      return null;
    };
  },
};

const highestWins: Monitor = {
  ...statements['highest-wins'],
  kind: 'always',
  isAboutTime: true,
  isTimedSafety: true,
  watch: (setup) => {
    const { algorithm, answerTimeout } = parametersOf(setup);
    const electionMicros =
      (answerTimeout + (setup.conditions?.jitterMicros?.[1] ?? 0)) *
      (algorithm === 'ring' ? setup.nodes.length : 1);
    const upSince = new Map<NodeId, Micros>();
    return (record) => {
      const { after, atMicros, before, kind, node } = record;
      if (node === null) return null;
      if (kind === 'start') upSince.set(node, atMicros);
      if (isCrash(record)) upSince.delete(node);
      if (before === after || !leads(after) || leads(before)) return null;
      const higher = [...upSince].findLast(
        ([id, since]) => outranks(id, node) && since <= Math.max(0, atMicros - electionMicros),
      );
      return higher === undefined
        ? null
        : violation(
            [node, higher[0]],
            `${node} became leader although ${higher[0]} has a higher ID and has not crashed.`,
          );
    };
  },
};

const liveness = settlingLiveness(statements.liveness, {
  read: electionNode.read,
  waitsFor: ({ leader }, running) => {
    const highest = [...running.keys()].at(-1);
    return leader === highest ? null : `${highest} to announce itself as leader`;
  },
  // One failed and one successful election, each of at most three circuits.
  within: (run) =>
    2 * (parametersOf(run).leaderTimeout + 3 * run.nodes.length * parametersOf(run).answerTimeout),
  patience: (run) => parametersOf(run).answerTimeout,
});

/** The properties and coverage checks. */
export const monitors: readonly Monitor[] = [
  oneLeader,
  highestWins,
  liveness,
  ...coverageChecks('leader-election', cite, {
    won: {
      title: 'An election is won',
      section: 'the bully algorithm',
      claim: 'A server declares itself leader.',
      note: 'won',
    },
    displaced: {
      title: 'A leader is displaced',
      section: 'the bully algorithm',
      claim: 'A running leader steps down for a server with a higher ID.',
      note: 'displaced',
    },
    bypassed: {
      title: 'The ring bypasses a server',
      section: 'CR the ring algorithm',
      claim: 'A server skips a successor that does not acknowledge a message.',
      note: 'bypassed',
    },
  }),
];

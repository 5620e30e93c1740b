import { compareBallots, defineNotes, type NodeId } from '../../../kit/internal.ts';
import { formatHistory, type History } from '../algorithm/history.ts';
import type { Vote } from '../algorithm/state.ts';

interface Ballot {
  readonly ballot: number;
}
interface Learned extends Pick<Vote, 'ballot' | 'kind'> {
  /** The command, formatted. */
  readonly text: string;
}

const SHOWN_COMMANDS = 4;

const bracket = (history: History): string => `[${formatHistory(history, SHOWN_COMMANDS)}]`;

const phase1 = (kind: Vote['kind']) =>
  ({
    section: '§5.4, phase 1a',
    important: true,
    text: ({ ballot }: Ballot) => `starts phase 1 of ${kind} ballot ${ballot}`,
  }) as const;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'append-fast': {},
  'append-classic': {},
  vote: {
    section: '§5.4, phase 2b',
    text: ({ ballot, history, kind }: Vote) =>
      `votes for ${bracket(history)} in ${kind} ballot ${ballot}`,
  },
  learned: {
    quorum: ['accepted'],
    rule: 'generalized-paxos/quorum-requirement',
    outcome: 'committed',
    label: ({ text }: Learned) => `${text} chosen`,
    text: ({ ballot, kind, text }: Learned) => `learns ${text} in ${kind} ballot ${ballot}`,
  },
  checkpoint: { text: 'learns a checkpoint and starts an empty history' },
  collision: {
    rule: 'generalized-paxos/order-conflicts',
    outcome: 'aborted',
    label: 'collision',
    text: 'detects a collision between conflicting commands',
    values: ({ own, other }: { own: History; other: History }) =>
      `${bracket(own)} and ${bracket(other)}`,
    callout: 'Incompatible histories',
  },
  'fast-ballot': phase1('fast'),
  'classic-ballot': phase1('classic'),
  'reject-ballot': { values: compareBallots },
  'join-ballot': { values: compareBallots },
  'await-promises': {
    values: ({ count, quorum }: { count: number; quorum: number }) => `${count} < ${quorum}`,
  },
  'order-commands': {
    quorum: ['promise'],
    rule: 'generalized-paxos/safe-history',
    important: true,
    text: 'orders the reported commands',
    values: ({ safe }: { safe: History }) => `safe = ${bracket(safe)}`,
  },
  retransmit: {
    outcome: 'blocked',
    text: ({ ballot }: Ballot) => `has not heard from a quorum in ballot ${ballot} and retransmits`,
    callout: 'No quorum yet',
  },
  'repeat-prepare': {},
  defer: {},
  snapshot: {
    outcome: 'recovered',
    text: ({ from }: { from: NodeId }) => `catches up from ${from}’s checkpoint`,
  },
});

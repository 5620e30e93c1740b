import {
  compareCount,
  defineNotes,
  formatList,
  formatThreshold,
  inNodeOrder,
  type NodeId,
} from '../../../kit/internal.ts';
import type { Vote } from '../algorithm/state.ts';

interface Round {
  readonly round: number;
}
/** A message's round, and the acceptor's promise when it arrived. */
interface Comparison extends Round {
  readonly promised: number;
}
interface Reports {
  readonly votes: readonly (Vote | null)[];
}

const compareRounds = ({ round, promised }: Comparison): string => formatThreshold(round, promised);
const listVotes = ({ votes }: Reports): string =>
  votes.map((vote) => (vote === null ? 'none' : `(${vote.round}, ${vote.value})`)).join(', ');

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'open-fast-round': {},
  'voted-already': { values: ({ round, value }: Vote) => `vrnd = ${round}, vval = ${value}` },
  voted: {
    rule: 'fast-paxos/vote-once',
    text: ({ kind, round, value }: Vote & { kind: string }) =>
      `votes for ${value} in ${kind} round ${round}`,
  },
  'await-votes': { values: compareCount },
  learned: {
    quorum: ['accepted'],
    rule: 'fast-paxos/quorum-requirement',
    outcome: 'committed',
    label: ({ value }: Vote) => `${value} chosen`,
    text: ({ round, value, voters }: Vote & { voters: readonly NodeId[] }) =>
      `learns ${value} from the round ${round} votes of ${formatList(inNodeOrder(voters))}`,
    values: compareCount,
  },
  collision: {
    section: '§3.2',
    outcome: 'aborted',
    label: 'collision',
    text: 'detects a collision in the fast round',
    values: listVotes,
    callout: 'The votes differ',
  },
  prepared: {
    section: '§2.2, phase 1a',
    important: true,
    text: ({ round }: Round) => `starts phase 1 of classic round ${round}`,
  },
  'reject-prepare': { values: compareRounds },
  promise: {
    rule: 'fast-paxos/keep-promise',
    text: ({ round }: Round) => `promises not to vote below round ${round}`,
    values: compareRounds,
  },
  'await-promises': { values: compareCount },
  'pick-value': {
    rule: 'fast-paxos/pick-possibly-chosen',
    important: true,
    text: ({ round, value, votes }: Vote & Reports) =>
      `picks ${value} for round ${round}, given ${formatList(votes.map((vote) => vote?.value ?? 'no vote'))}`,
    values: listVotes,
  },
  'reject-accept': { values: compareRounds },
  retransmit: {
    section: '§3.3',
    outcome: 'blocked',
    text: ({ round }: Round) => `has not heard from a quorum in round ${round} and retransmits`,
    callout: 'No quorum yet',
  },
});

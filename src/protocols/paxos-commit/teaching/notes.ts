import {
  defineNotes,
  formatList,
  formatReplies,
  formatThreshold,
  formatWithVerb,
  type NodeId,
} from '../../../kit/internal.ts';
import {
  type About,
  type Count,
  nameOf,
  outcome,
  type Refusal,
  reasonOf,
} from '../../families/commit/note-parts.ts';
import type { Decision } from '../../families/commit/transactions.ts';
import type { Accepted, Value } from '../algorithm/log.ts';

const algorithm = { section: '4.2' };

interface Addressed extends About {
  readonly to: readonly NodeId[];
}
interface Decided extends About {
  readonly decision: Decision;
  readonly from: NodeId;
}
interface InBallot extends About {
  readonly ballot: number;
}
interface Promised extends InBallot {
  readonly promised: number;
}
interface Votes extends About {
  readonly rms: readonly NodeId[];
  readonly accepted: Accepted;
}
interface Chosen extends Votes {
  readonly acceptors: readonly NodeId[];
}
interface Takeover extends InBallot {
  /** `timeout` is a resource manager's; the others are the leader's own. */
  readonly cause:
    | { readonly kind: 'timeout'; readonly of: NodeId | null }
    | { readonly kind: 'undecided' }
    | { readonly kind: 'pre-empted'; readonly ballot: number };
}

/** Why a leader starts a ballot. */
export type Cause = Takeover['cause'];

const managersWith = ({ accepted, rms }: Votes, value: Value): readonly NodeId[] =>
  rms.filter((rm) => accepted[rm]?.value === value);

/** Formats accepted votes: `Prepared for n1 and Aborted for n2`. */
const formatVotes = (votes: Votes): string =>
  formatList(
    (['Prepared', 'Aborted'] as const).flatMap((value) => {
      const managers = managersWith(votes, value);
      return managers.length === 0 ? [] : [`${value} for ${formatList(managers)}`];
    }),
  );

const formatCause = ({ cause }: Takeover): string => {
  if (cause.kind === 'timeout') return `${cause.of ?? 'it'} timed out`;
  return cause.kind === 'undecided'
    ? 'not every instance has chosen a value'
    : `ballot ${cause.ballot} was pre-empted`;
};

const decides = (decision: Decision) => ({
  rule: 'paxos-commit/every-instance',
  text: (data: Chosen) => {
    const aborted = managersWith(data, 'Aborted');
    const votes =
      aborted.length === 0 ? 'Prepared in every instance' : `Aborted for ${formatList(aborted)}`;
    return `${decision}s ${nameOf(data)}: ${formatWithVerb(data.acceptors, 'has', 'have')} accepted ${votes}`;
  },
  values: formatVotes,
});

const learnsDecision = {
  ...algorithm,
  text: (data: Decided) =>
    `${data.decision}s ${nameOf(data)} on learning the decision from ${data.from}`,
};

const comparePromise = ({ ballot, promised }: Promised): string =>
  formatThreshold(ballot, promised);

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'abort-without-vote': {
    section: '2',
    ...outcome('aborted'),
    text: (data: Refusal) => `aborts ${nameOf(data)} without a vote: ${reasonOf(data)}`,
    values: reasonOf,
  },
  'commit-locally': {
    section: '2',
    ...outcome('committed'),
    text: (data: About) => `stores every key of ${nameOf(data)} and commits it locally`,
  },
  'begin-commit': {
    ...algorithm,
    text: (data: Addressed) => `sends BeginCommit for ${nameOf(data)} to ${formatList(data.to)}`,
  },
  'request-votes': {
    ...algorithm,
    text: (data: Addressed) =>
      `leads ${nameOf(data)}${data.to.length === 0 ? '' : ` and asks ${formatList(data.to)} to prepare`}`,
  },
  'vote-prepared': {
    rule: 'paxos-commit/force-prepared',
    text: (data: About) => `prepares ${nameOf(data)} and proposes Prepared in ballot 0`,
  },
  'vote-aborted': {
    ...algorithm,
    text: (data: Refusal) =>
      `aborts ${nameOf(data)} and proposes Aborted in ballot 0: ${reasonOf(data)}`,
    values: reasonOf,
  },
  'reject-ballot': {
    rule: 'paxos-commit/keep-promise',
    text: (data: Promised) =>
      `rejects ballot ${data.ballot} of ${nameOf(data)}: it has promised ballot ${data.promised}`,
    values: comparePromise,
  },
  'await-votes': { values: formatVotes },
  accept: {
    rule: 'paxos-commit/force-accepted',
    text: (data: Votes) => `accepts ${formatVotes(data)} in ${nameOf(data)}`,
  },
  'await-acceptors': { values: formatReplies },
  committed: {
    quorum: ['phase2b'],
    ...decides('commit'),
    ...outcome('committed'),
  },
  aborted: {
    quorum: ['phase2b'],
    ...decides('abort'),
    ...outcome('aborted'),
  },
  'learn-decision': learnsDecision,
  unblock: { ...learnsDecision, ...outcome('recovered', 'unblocked') },
  inquire: {
    ...algorithm,
    text: (data: Addressed) =>
      `times out on ${nameOf(data)} and asks ${formatList(data.to)} to lead`,
  },
  blocked: {
    ...algorithm,
    ...outcome('blocked'),
    text: (data: About & { readonly quorum: number }) =>
      `is blocked on ${nameOf(data)}: ${data.quorum === 1 ? 'the only acceptor does' : 'too many acceptors do'} not answer`,
    callout: 'No quorum of acceptors',
  },
  'report-decision': {
    ...algorithm,
    text: (data: Decided) => `tells ${data.from} to ${data.decision} ${nameOf(data)}`,
  },
  'taken-over': {
    ...algorithm,
    outcome: 'elected',
    label: ({ leader }: { readonly leader: NodeId }) => `${leader} takes over`,
    text: (data: Takeover) =>
      `starts ballot ${data.ballot} of ${nameOf(data)}: ${formatCause(data)}`,
    values: ({ ballot }: InBallot) => `bal = ${ballot}`,
  },
  promise: {
    section: '4.1, phase 1',
    text: (data: InBallot & { readonly from: NodeId }) =>
      `promises ${data.from} ballot ${data.ballot} of ${nameOf(data)}`,
    values: comparePromise,
  },
  'await-promises': { values: formatReplies },
  'propose-forced': {
    rule: 'paxos-commit/highest-accepted',
    text: (data: Addressed & { readonly ignoresVotes?: boolean }) =>
      data.ignoresVotes
        ? `proposes Aborted for ${nameOf(data)}, ignoring the accepted votes`
        : `proposes the previously accepted votes for ${nameOf(data)}, with promises from ${formatList(data.to)}`,
  },
  'propose-free': {
    rule: 'paxos-commit/free-means-abort',
    text: (data: About & { readonly free: readonly NodeId[]; readonly value: Value }) =>
      `proposes ${data.value} for ${formatList(data.free)} in ${nameOf(data)}: the quorum reported no accepted vote`,
  },
  'abort-in-ballot-zero': {
    rule: 'paxos-commit/first-ballot-is-the-rms',
    important: true,
    text: (data: About & { readonly silent: readonly NodeId[] }) =>
      `proposes Aborted for ${formatList(data.silent)} in ballot 0 of ${nameOf(data)}`,
  },
  'abandon-ballot': {
    ...algorithm,
    text: (data: About & Count & { readonly total: number }) =>
      `has no quorum for ${nameOf(data)}: ${data.count} of ${data.total} acceptors replied`,
    values: formatReplies,
  },
});

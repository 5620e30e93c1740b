import {
  compareCount,
  defineChangeableNotes,
  formatList,
  formatThreshold,
  type NodeId,
} from '../../../kit/internal.ts';
import { formatProposal, type Proposal } from '../algorithm/state.ts';

interface Ballot {
  readonly number: number;
}
/** A request's ballot, and the acceptor's promise when it arrived. */
interface Comparison extends Ballot {
  readonly promised: number;
}
interface Rejection extends Comparison {
  readonly sendsNack: boolean;
}
interface Promised extends Comparison {
  readonly to: NodeId;
  readonly accepted: Proposal | null;
}
interface Choice extends Proposal {
  readonly ownValue: string | null;
  /** The accepted proposals that the promises reported. */
  readonly reported: readonly Proposal[];
  readonly promisedBy: readonly NodeId[];
}
interface Acceptances extends Proposal {
  readonly by: readonly NodeId[];
  readonly quorum: number;
}

const compareBallots = ({ number, promised }: Comparison): string =>
  formatThreshold(number, promised);
const compareAcceptances = ({ by, quorum }: Acceptances): string =>
  compareCount({ count: by.length, quorum });
const listReported = ({ reported }: Choice): string =>
  `reported: ${reported.map(formatProposal).join(', ') || 'none'}`;
const chosenLabel = ({ value }: Proposal): string => `${value} chosen`;

const rejection = (request: string) =>
  ({
    rule: 'paxos/keep-promise',
    text: ({ number, promised, sendsNack }: Rejection) =>
      `${sendsNack ? 'rejects' : 'ignores'} ${request} ${number} because it has promised ballot ${promised}`,
    fact: ({ number, sendsNack }: Rejection) =>
      `${sendsNack ? 'rejects' : 'ignores'} ${request} ${number}`,
    values: compareBallots,
    callout: ({ promised }: Rejection) => `Promised ballot ${promised}`,
  }) as const;

/** Emits one of the protocol's notes. */
export const note = defineChangeableNotes({
  redirect: {},
  'queue-client': {},
  'reply-with-chosen': {
    values: ({ value }: Proposal) => `chosen = ${value}`,
    fact: ({ value }: Proposal) => `replies with ${value}, which it has learned`,
  },
  'start-proposing': {
    section: '§2.2, phase 1',
    important: true,
    text: ({ number, ownValue }: Ballot & Pick<Choice, 'ownValue'>) =>
      `starts phase 1 with ballot ${number} for its client’s value ${ownValue}`,
    fact: ({ number }: Ballot) => `starts ballot ${number}`,
  },
  retry: {
    section: '§2.2, phase 1',
    text: ({ number }: Ballot) => `retries with ballot ${number}`,
  },
  'pick-ballot': {
    values: ({ number, known }: Ballot & { known: number }) => `${number} > ${known}`,
  },
  'reject-prepare': rejection('PREPARE'),
  promise: {
    section: '§2.2, phase 1',
    text: ({ number, to, accepted }: Promised) =>
      `promises ballot ${number} to ${to}${accepted === null ? '' : ` and reports that it accepted ${accepted.value} in ballot ${accepted.number}`}`,
    values: compareBallots,
    fact: ({ accepted, number }: Promised) =>
      `sends PROMISE ${number}${accepted === null ? '' : ` with ${formatProposal(accepted)}`}`,
  },
  'count-promise': { values: compareCount },
  'adopt-value': {
    quorum: ['promise'],
    rule: 'paxos/adopt-accepted',
    important: true,
    text: ({ adopted, number, ownValue, value }: Choice & { adopted: number }) =>
      `adopts ${value} from ballot ${adopted} and proposes it in ballot ${number}${ownValue === value ? '' : ` instead of its own ${ownValue}`}`,
    values: listReported,
    callout: ({ value }: Choice) => `A promise reported ${value}`,
    fact: ({ number, value }: Choice) => `adopts ${value} and proposes it in ballot ${number}`,
  },
  'propose-own-value': {
    quorum: ['promise'],
    rule: 'paxos/adopt-accepted',
    important: true,
    text: ({ number, reported, value }: Choice) =>
      reported.length > 0
        ? `ignores the reported proposals and proposes its own value ${value} in ballot ${number}`
        : `proposes its own value ${value} in ballot ${number}: no promise reported an accepted proposal`,
    values: listReported,
    fact: ({ number, value }: Choice) => `proposes its own value ${value} in ballot ${number}`,
  },
  'reject-accept': rejection('ACCEPT'),
  accept: {
    section: '§2.2, phase 2',
    text: ({ number, value }: Proposal) => `accepts ${value} in ballot ${number}`,
    values: compareBallots,
  },
  'await-acceptances': { values: compareAcceptances },
  learn: {
    quorum: ['accepted'],
    section: '§2.3',
    outcome: 'committed',
    label: chosenLabel,
    text: ({ by, number, value }: Acceptances) =>
      `learns that ${value} is chosen: ${formatList(by)} accepted it in ballot ${number}`,
    values: compareAcceptances,
    fact: ({ value }: Proposal) => `learns the value ${value}`,
  },
  'learn-indirectly': {
    section: '§2.3',
    text: ({ value }: Proposal) => `learns from the distinguished learner that ${value} is chosen`,
    fact: ({ value }: Proposal) => `learns the value ${value} from the distinguished learner`,
  },
  preempted: {
    rule: 'paxos/back-off',
    outcome: 'aborted',
    label: ({ number }: Ballot) => `ballot ${number} fails`,
    text: ({ from, number, promised }: Comparison & { from: NodeId }) =>
      `abandons ballot ${number} because ${from} has promised ballot ${promised}`,
    values: compareBallots,
    fact: ({ number }: Ballot) => `abandons ballot ${number}`,
  },
  'time-out': {
    rule: 'paxos/back-off',
    outcome: 'blocked',
    text: ({ number }: Ballot) =>
      `abandons ballot ${number} because it has not heard from a majority in time`,
    callout: 'No majority in time',
    fact: ({ number }: Ballot) => `times out and abandons ballot ${number}`,
  },
  retransmit: {
    text: ({ number }: Ballot) => `times out without a majority and retransmits ballot ${number}`,
    values: ({ silent }: { silent: readonly NodeId[] }) => `no reply from ${formatList(silent)}`,
    fact: ({ number }: Ballot) => `times out in ballot ${number} and keeps waiting`,
  },
  'back-off': { values: ({ failures }: { failures: number }) => `failures = ${failures}` },
});

import { formatDuration } from '../../../kit/internal.ts';
import {
  anyOf,
  type Mentions,
  type NoteCheck,
  type NoteChecks,
  rangeOf,
} from '../../testing/note-checks.ts';
import { recipientsOf, type StepEvent, sendersOf } from '../../testing/step-event.ts';
import { lastTermOf, termAt } from '../algorithm/compacted-log.ts';
import { formatEntry } from '../algorithm/log.ts';
import type { Message } from '../algorithm/messages.ts';
import type { Server } from '../algorithm/state.ts';
import { knownHolders } from './claims.testing.ts';

type Event = StepEvent<Server, Message>;
type Check = NoteCheck<Server, Message>;

const entryAt = (index: number, ...servers: readonly Server[]): string | null =>
  servers.flatMap(({ log }) => log.at(index - 1) ?? []).map(formatEntry)[0] ?? null;

const committedIn = ({ after, before }: Event): Mentions => [
  ...rangeOf(before.commitIndex + 1, after.commitIndex),
  entryAt(after.commitIndex, after, before),
];

/** Returns the first index at which an AppendEntries differs from the receiver's log. */
const firstNewIndex = ({ before, received }: Event): number => {
  const { entries, prevLogIndex } = received('appendEntries');
  return (
    prevLogIndex +
    1 +
    entries.findIndex(({ term }, offset) => termAt(before.log, prevLogIndex + offset + 1) !== term)
  );
};

const compareLogs = ({ before: { log }, received }: Event): Mentions => {
  const { lastLogIndex, lastLogTerm } = received('requestVote', 'preVote');
  return [lastLogTerm, lastLogIndex, 'behind', lastTermOf(log), log.length];
};

const explainLoyalty = ({ before: { role, self } }: Event): readonly Mentions[] =>
  role === 'leader'
    ? [['is the leader']]
    : [
        [formatDuration(self.parameters.electionTimeoutMinimum)],
        ...(self.incarnation > 0 ? [['restarted']] : []),
      ];

const sender: Check = ({ from }) => [from];
const commit: Check = (event) => {
  const { after, before } = event;
  if (after.commitIndex > before.commitIndex)
    return ['commits', ...committedIn(event), knownHolders(event, after.commitIndex)];
  // A commit that has waited for a disk is reported after commitIndex has passed it.
  const indices = Array.from({ length: after.commitIndex }, (_, index) => index + 1);
  const ranges = indices.flatMap((last) =>
    indices.slice(0, last).map((first) => ({ first, last })),
  );
  return anyOf(ranges, ({ first, last }) => [
    'commits',
    ...rangeOf(first, last),
    entryAt(last, after),
    knownHolders(event, last),
  ]);
};
const staleTerm: Check = ({ before, from, received }) => [
  from,
  received('requestVote', 'appendEntries', 'installSnapshot').term,
  'older',
  before.currentTerm,
];

export const noteChecks: NoteChecks<Server, Message> = {
  'start-election': ({ after, before, from, message, node }) => [
    message?.type === 'preVoteResponse'
      ? [...before.votesGranted.filter((id) => id !== node), from]
      : null,
    before.role === 'candidate' ? before.currentTerm : null,
    after.currentTerm,
  ],
  vote: ({ after }) => ['votes for', after.votedFor, after.currentTerm],
  'deny-second-vote': ({ before: { currentTerm, votedFor }, from, node }) => [
    'denies',
    from,
    votedFor === node ? 'itself' : votedFor,
    currentTerm,
  ],
  'deny-outdated-log': (event) => ['denies', event.from, ...compareLogs(event)],
  'deny-stale-term': staleTerm,
  'deny-after-disk-loss': sender,
  'disregard-vote-request': (event) =>
    anyOf(explainLoyalty(event), (reason) => [event.from, ...reason]),
  elected: ({ after: { currentTerm }, inbox }) => [
    'wins',
    currentTerm,
    sendersOf(
      inbox('requestVoteResponse').filter(
        ({ term, voteGranted }) => voteGranted && term === currentTerm,
      ),
    ),
  ],
  'accept-leader': ({ after, from }) => ['accepts', from, after.currentTerm],
  'abandon-election': ({ after }) => [after.currentTerm],
  'step-down': ({ after, before }) => [after.currentTerm, before.currentTerm],
  'start-pre-vote': ({ sent }) => [sent('preVote').term],
  'pre-vote': ({ from, received }) => ['grants', from, received('preVote').term],
  'pre-vote-refused': (event) =>
    anyOf(
      [
        ...explainLoyalty(event),
        compareLogs(event),
        [event.received('preVote').term, 'older', event.before.currentTerm],
      ],
      (reason) => ['denies', event.from, ...reason],
    ),
  'lose-quorum': ({ before: { currentTerm, self } }) => [
    currentTerm,
    formatDuration(self.parameters.electionTimeoutMaximum),
  ],
  append: ({ after, outbox }) => [
    entryAt(after.log.length, after),
    after.log.length,
    recipientsOf(outbox('appendEntries', 'installSnapshot')),
  ],
  store: (event) => [
    'stores',
    ...rangeOf(firstNewIndex(event), event.after.log.length),
    event.received('appendEntries').entries.map(formatEntry).at(-1),
    event.from,
  ],
  'delete-conflicts': (event) => [
    'deletes',
    ...rangeOf(firstNewIndex(event), event.before.log.length),
    entryAt(event.before.log.length, event.before),
  ],
  'reject-stale-leader': staleTerm,
  'reject-mismatch'({ before, from, received }) {
    const { prevLogIndex, prevLogTerm } = received('appendEntries');
    return [
      'rejects',
      from,
      prevLogIndex,
      prevLogTerm,
      termAt(before.log, prevLogIndex) ?? 'empty',
    ];
  },
  backtrack: ({ before, from, sent }) => [
    from,
    before.nextIndex.get(from),
    sent('appendEntries').prevLogIndex + 1,
  ],
  commit,
  'commit-without-update': commit,
  'learn-commit': committedIn,
  'withhold-commit'(event) {
    const { commitIndex, configuration, currentTerm, log } = event.after;
    return anyOf(log.slice(commitIndex).entries(), ([offset, { term }]) => [
      'cannot commit',
      commitIndex + offset + 1,
      knownHolders(event, commitIndex + offset + 1).length,
      configuration.others.length + 1,
      term,
      currentTerm,
    ]);
  },
  'recognise-retry': sender,
  'read-under-lease': sender,
  'serve-read': ({ before, message, repliedTo }) =>
    anyOf(repliedTo, (client) => [
      client,
      message?.type === 'readIndexResponse'
        ? message.index
        : (before.reads.find(({ request }) => request.client === client)?.index ??
          before.commitIndex),
    ]),
  'take-snapshot': ({ after }) => [after.snapshot?.lastIncludedIndex],
  'snapshot-installed': ({ after, from }) => [from, after.snapshot?.lastIncludedIndex],
  'ignore-snapshot': sender,
  'catch-up': ({ after }) => [after.change?.joining],
  'append-configuration': ({ after }) => [entryAt(after.log.length, after), after.log.length],
  resign: ({ before }) => [before.currentTerm],
  'start-transfer': ({ after }) => [after.transfer?.to],
  'send-timeout-now': ({ outbox }) => [recipientsOf(outbox('timeoutNow'))],
};

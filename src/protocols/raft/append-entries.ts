import type { NodeId } from '../../kit/internal.ts';
import { commonLength, startOf, termAt } from './compacted-log.ts';
import { isVoter } from './configuration.ts';
import {
  firstIndexOfTermAt,
  formatEntries,
  formatIndices,
  type Log,
  withEntriesAfter,
} from './log.ts';
import type { Conflict, Message } from './messages.ts';
import {
  adoptTerm,
  applyUpTo,
  recogniseLeader,
  rereadConfiguration,
  resetElectionTimer,
  stepDown,
  stepsDownFor,
} from './server.ts';
import type { Node, On } from './state.ts';

type Received = On<'appendEntries'>;

/** Whether this server lost its disk, and so is no longer the member that had its name. */
export const isWiped = (node: Node): boolean =>
  node.readonlyState.hasForgotten && node.ruleEnabled('raft/fresh-identity');

const respond = (
  node: Node,
  { from, message: { round } }: Received,
  answer: Extract<Message, { type: 'appendEntriesResponse' }>,
): void => {
  const isNew = isWiped(node);
  const counted = round === undefined ? answer : { ...answer, round };
  node.send(from, isNew ? { ...counted, isNew } : counted);
};

const replySuccess = (node: Node, event: Received, matchIndex: number): void => {
  const term = node.readonlyState.currentTerm;
  respond(node, event, { type: 'appendEntriesResponse', term, success: true, matchIndex });
};

const replyFailure = (node: Node, event: Received, conflict: Conflict | null): void => {
  const term = node.readonlyState.currentTerm;
  const { prevLogIndex } = event.message;
  const refusal = { success: false, prevLogIndex, conflict } as const;
  respond(node, event, { type: 'appendEntriesResponse', term, ...refusal });
};

/** Detects a heartbeat that changes nothing. This fast path handles most messages. */
const isIdleHeartbeat = ({ readonlyState: state }: Node, { message }: Received): boolean =>
  message.entries.length === 0 &&
  message.term === state.currentTerm &&
  message.leaderId === state.leaderId &&
  (message.leaderCommit <= state.commitIndex || message.prevLogIndex <= state.commitIndex) &&
  termAt(state.log, message.prevLogIndex) === message.prevLogTerm;

/** Builds the fast backtracking hint (§5.3). */
const conflictAt = (log: Log, prevLogIndex: number): Conflict => {
  const term = termAt(log, prevLogIndex);
  return { term, index: term === null ? log.length + 1 : firstIndexOfTermAt(log, prevLogIndex) };
};

/** Returns whether to ignore a non-member, which happens only with the rule disabled. */
const ignoresSender = (node: Node, from: NodeId): boolean =>
  !node.ruleEnabled('raft/use-the-callers-configuration') &&
  !isVoter(node.state.configuration, from);

/** Returns whether these entries may add or overwrite a configuration. */
const affectsConfiguration = (
  node: Node,
  { message: { entries, prevLogIndex } }: Received,
): boolean =>
  node.state.configuration.index > prevLogIndex ||
  entries.some(({ members }) => members !== undefined);

/** Runs the consistency check, stores the entries and updates commitIndex (Figure 2, AppendEntries 2–5). */
const receiveEntries = (node: Node, event: Received): void => {
  if (ignoresSender(node, event.from)) return;
  const { state } = node;
  const { from, message } = event;
  const { entries, leaderCommit, leaderId, prevLogIndex, prevLogTerm } = message;
  recogniseLeader(node, message);
  const { commitIndex, log } = state;
  resetElectionTimer(node);

  const rule = 'raft/log-consistency-check';
  const ownTerm = termAt(log, prevLogIndex);
  if (ownTerm !== prevLogTerm && prevLogIndex >= startOf(log) && node.ruleEnabled(rule)) {
    const { conflictTermOptimisation } = node.parameters;
    replyFailure(node, event, conflictTermOptimisation ? conflictAt(log, prevLogIndex) : null);
    const own = ownTerm === null ? 'is empty' : `has term ${ownTerm}`;
    const text = `rejects AppendEntries from ${from}: index ${prevLogIndex} should have term ${prevLogTerm} but ${own}`;
    node.note(text, { rule });
    return;
  }

  const stored = withEntriesAfter(log, prevLogIndex, entries);
  state.log = stored;
  if (stored !== log && affectsConfiguration(node, event)) rereadConfiguration(node);
  const lastNewIndex = prevLogIndex + entries.length;
  // "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)".
  const known = Math.min(leaderCommit, lastNewIndex, stored.length);
  if (known > commitIndex) applyUpTo(node, known);
  // The old identity is gone from the configuration, so any later addition refers to the new one.
  if (
    state.hasForgotten &&
    state.commitIndex >= leaderCommit &&
    !isVoter(state.configuration, node.id)
  ) {
    state.hasForgotten = false;
  }
  replySuccess(node, event, lastNewIndex);

  if (stored !== log) {
    const kept = commonLength(log, stored);
    if (kept < log.length) {
      const text = `deletes ${formatIndices(kept + 1, log.length)} to resolve a conflict with the leader’s log`;
      // For a leader, stepping down is the more important note.
      node.note(text, node.role === 'leader' ? { rule } : { rule, important: true });
    }
    if (node.role === 'follower' && stored.length > 0) {
      const first = Math.min(log.length + 1, stored.length);
      node.note(() => `stores ${formatEntries(stored, first, stored.length)} from ${leaderId}`, {
        section: '§5.3',
      });
    }
  } else if (node.role === 'follower' && state.commitIndex > commitIndex) {
    const end = state.commitIndex;
    const news = () => formatEntries(stored, commitIndex + 1, end);
    node.note(() => `learns that the leader has committed ${news()}`, { section: '§5.3' });
  }
};

/** Handles AppendEntries. A candidate yields to a leader of its own term, a leader only to a higher term. */
export const onAppendEntries = (node: Node, event: Received): void => {
  const { term } = event.message;
  const { currentTerm: before, heardAt } = node.readonlyState;
  if (isIdleHeartbeat(node, event)) {
    resetElectionTimer(node);
    if (heardAt !== null) node.state.heardAt = node.now;
    replySuccess(node, event, event.message.prevLogIndex);
  } else if (term < before && node.ruleEnabled('raft/reject-stale-terms')) {
    replyFailure(node, event, null);
    const text = `rejects AppendEntries from ${event.from}: term ${term} is older than its current term ${before}`;
    node.note(text, { rule: 'raft/reject-stale-terms' });
  } else if (node.role === 'leader' && !stepsDownFor(node, term)) adoptTerm(node, term);
  else {
    receiveEntries(node, event);
    if (node.role !== 'follower') stepDown(node, before);
  }
};

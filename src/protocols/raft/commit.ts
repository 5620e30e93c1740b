import { type Answer, isSameRequest } from '../../kit/internal.ts';
import { termAt } from './compacted-log.ts';
import { hasQuorum } from './configuration.ts';
import { formatEntries } from './log.ts';
import { applyUpTo, matchIndexOf } from './server.ts';
import type { Node } from './state.ts';

/** Returns whether a quorum stores the entry at `index`, optionally excluding the leader's copy. */
export const isStored = (
  { id, readonlyState: state }: Node,
  index: number,
  by?: 'by others',
): boolean =>
  hasQuorum(state.configuration, (each) =>
    each === id ? by === undefined : matchIndexOf(state, each) >= index,
  );

/**
 * Commits the highest entry up to `highest` that is from the current term and stored on a majority
 * (§5.3, §5.4.2). Returns the results of the newly applied commands.
 */
export const advanceCommitIndex = (node: Node, highest: number): readonly Answer[] => {
  const { state } = node;
  const { commitIndex, configuration, currentTerm, log } = state;
  let index = Math.min(highest, log.length);
  if (index <= commitIndex || !isStored(node, commitIndex + 1)) return [];
  while (!isStored(node, index)) index--;
  const term = termAt(log, index);
  const rule = 'raft/commit-only-own-term';
  if (term !== currentTerm && node.ruleEnabled(rule)) {
    const copies =
      1 + configuration.others.filter((each) => matchIndexOf(state, each) >= index).length;
    if (index === highest && copies === configuration.quorum.atLeast) {
      const text = `cannot commit index ${index} yet: it is on ${copies} of ${configuration.others.length + 1} servers, but is from term ${term}, not the current term ${currentTerm}`;
      node.note(text, { rule });
    }
    return [];
  }
  const answers = applyUpTo(node, index);
  const text = () => `commits ${formatEntries(log, commitIndex + 1, index)}: a majority stores it`;
  const options = { rule: 'raft/majority', section: '§5.3' } as const;
  node.note(text, commitIndex === 0 ? { ...options, important: true } : options);
  return answers;
};

/** Replies to the clients whose commands were just applied. */
export const answerClients = (node: Node, answers: readonly Answer[]): void => {
  const { state } = node;
  for (const { request, result } of answers) {
    const rest = state.pendingRequests.filter((pending) => !isSameRequest(pending, request));
    if (rest.length === state.pendingRequests.length) continue;
    state.pendingRequests = rest;
    node.reply(request, { kind: 'ok', result });
  }
};

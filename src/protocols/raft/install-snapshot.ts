import { SharedList } from '../../kit/internal.ts';
import { isWiped } from './append-entries.ts';
import { recordResponse } from './check-quorum.ts';
import { CompactedLog, termAt } from './compacted-log.ts';
import { isVoter } from './configuration.ts';
import { setNextIndex, updateProgress } from './replication.ts';
import {
  matchIndexOf,
  nextIndexOf,
  observeTerm,
  recogniseLeader,
  rereadConfiguration,
  resetElectionTimer,
  stepDown,
} from './server.ts';
import type { Node, On } from './state.ts';

/**
 * InstallSnapshot (§7, Figure 13), in one piece: "if existing log entry has same index and term as
 * snapshot's last included entry, retain log entries following it and reply"; else "discard the entire
 * log" and "reset state machine using snapshot contents (and load snapshot's cluster configuration)".
 */
export const onInstallSnapshot = (node: Node, { from, message }: On<'installSnapshot'>): void => {
  const { state } = node;
  const { snapshot, term } = message;
  const { lastIncludedIndex: end, lastIncludedTerm, store } = snapshot;
  const before = state.currentTerm;
  const isStale = term < before;
  if (!isStale) recogniseLeader(node, message);
  if (!isStale && node.role === 'follower') resetElectionTimer(node);
  const answer = { type: 'installSnapshotResponse', term: state.currentTerm } as const;
  // The sender may lead the current term by now, and must not mistake a rejection for a stored snapshot.
  const lastIncludedIndex = isStale ? 0 : end;
  node.send(from, { ...answer, lastIncludedIndex, ...(isWiped(node) && { isNew: true }) });
  if (isStale) return;

  const rule = 'raft/snapshot-retains-suffix';
  const retains = node.ruleEnabled(rule);
  if (retains && end <= state.commitIndex) {
    const text = `ignores the snapshot from ${from}: it has already applied those entries`;
    node.note(text, { rule });
  } else {
    const isKnown = retains && termAt(state.log, end) === lastIncludedTerm;
    const rest = isKnown ? SharedList.from(state.log.slice(end)) : SharedList.of<never>();
    state.log = new CompactedLog(end, lastIncludedTerm, rest);
    state.snapshot = snapshot;
    state.store = store;
    state.commitIndex = end;
    state.lastApplied = end;
    rereadConfiguration(node);
    const text = `installs the snapshot from ${from}, which covers the log up to index ${end}`;
    node.note(text, { id: 'snapshot-installed', section: '§7', important: true });
  }
  if (node.role !== 'follower') stepDown(node, before);
};

/** Resumes replication after the snapshot. */
export const onInstallSnapshotResponse = (
  node: Node,
  { from, message: { isNew, lastIncludedIndex, term } }: On<'installSnapshotResponse'>,
): void => {
  if (term !== node.state.currentTerm) return observeTerm(node, term);
  const isWipedVoter = isNew === true && isVoter(node.state.configuration, from);
  if (isWipedVoter) return setNextIndex(node, from, lastIncludedIndex + 1);
  recordResponse(node, from);
  // A delayed rejection can leave nextIndex inside a snapshot that was already acknowledged.
  if (
    lastIncludedIndex > matchIndexOf(node.state, from) ||
    lastIncludedIndex >= nextIndexOf(node.state, from)
  )
    updateProgress(node, from, lastIncludedIndex);
};

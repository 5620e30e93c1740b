import {
  type ClusterView,
  type Condition,
  type Fate,
  type NoteReader,
  type OperationRecord,
  readNotes,
  say,
  withVerb,
} from '../../../kit/internal.ts';
import { describeIdle, describeTransaction, nameIfEarlier } from '../../families/commit/endings.ts';
import { coordinatorOf } from '../../families/commit/transactions.ts';
import { findDecision } from '../algorithm/log.ts';
import type { TwoPhaseNode } from '../algorithm/state.ts';
import type { note } from './notes.ts';
import { stateIn } from './transaction-state.ts';

/** Returns the recent notes with these IDs. */
export const notesIn: NoteReader<TwoPhaseNode, typeof note> = readNotes;

type Cluster = ClusterView<TwoPhaseNode>;

/** Says where a transaction has committed or aborted. */
export const fate = (request: OperationRecord, cluster: Cluster): Fate | null =>
  describeTransaction(request, cluster, {
    notes: ['request-votes', 'commit-locally', 'abort-locked', 'abort-refused'],
    decisionAt: (server, transaction) => findDecision(server, transaction)?.decision,
    isOpenAt: ({ coordinated, prepared }, transaction) =>
      prepared.has(transaction) || coordinated.has(transaction),
  });

/** Names the participants that are blocked, or the shards that are unavailable. */
export const condition = (cluster: Cluster): Condition => {
  const [first] = cluster.running.flatMap(({ state }) =>
    [...state.prepared.values()].filter((each) => each.blockedSinceMicros !== null),
  );
  if (first !== undefined) {
    const { transaction: value } = first;
    const nodes = cluster.where((server) => stateIn(server, value) === 'blocked');
    const sentence = say`${withVerb({ nodes }, 'is', 'are')} blocked${nameIfEarlier(cluster, 'on', value)}: a prepared participant must keep its locks, and keep asking, until it learns what ${{ coordinator: coordinatorOf(value) }} decided.`;
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      nodes,
      value,
      ...sentence,
    };
  }
  const locking = cluster.where(({ locks }) => locks.size > 0);
  if (locking.length > 0)
    return {
      kind: 'locked',
      label: 'Locked',
      harm: 'blocked',
      nodes: locking,
      ...say`${withVerb({ nodes: locking }, 'holds', 'hold')} locks for an unfinished transaction.`,
    };
  const resending = cluster.where(({ coordinated }) => coordinated.size > 0);
  const [resent] = cluster.running.flatMap(({ state }) => [...state.coordinated.keys()]);
  if (resent !== undefined && cluster.recurring.includes('resend-commit'))
    return {
      kind: 'resending',
      label: 'Resending',
      harm: null,
      nodes: resending,
      ...say`${withVerb({ nodes: resending }, 'keeps', 'keep')} resending COMMIT${nameIfEarlier(cluster, 'for', resent)}, because an acknowledgement is missing.`,
    };
  return describeIdle(
    cluster,
    cluster.servers.map(({ id }) => id),
  );
};

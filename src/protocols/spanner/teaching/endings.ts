import {
  type ClusterView,
  type Condition,
  commandText,
  type Fate,
  formatServers,
  isRead,
  keysOf,
  type NodeId,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { freshnessOf } from '../../families/stores/fates.ts';
import { precedesRequest } from '../../families/stores/judge-read.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import type { MessageOf, Server } from '../algorithm/state.ts';
import { formatReads } from './notes.ts';

type Cluster = ClusterView<Server>;

/** The data of a note about a transaction's timestamp. */
export interface Stamped {
  readonly id: string;
  readonly name: string;
  readonly timestamp: number;
}

/** Returns the servers that have logged a decision. A crash erases one that has not reached the disk. */
const loggersOf = ({ servers }: Cluster, decision: Stamped): readonly NodeId[] =>
  servers
    .filter(({ durable, state, status }) =>
      (status === 'down' ? (durable as Partial<Server> | null) : state)?.committed?.has(
        decision.id,
      ),
    )
    .map(({ id }) => id);

const decisionOf = (cluster: Cluster, request: OperationRecord): Stamped | undefined =>
  cluster
    .notes<Stamped>('decide')
    .find(({ data }) => data.name === request.id && loggersOf(cluster, data).length > 0)?.data;

const readFate = (read: OperationRecord, cluster: Cluster): Fate | null => {
  const snapshot = cluster
    .notes<Stamped & MessageOf<'values'>>('snapshot')
    .find(({ data }) => data.name === read.id)?.data;
  if (snapshot === undefined || read.outcome !== 'ok') return null;
  const value = snapshot.timestamp;
  const freshness = freshnessOf(read, cluster);
  // A counter's value does not show which increments it includes, so there the timestamps decide.
  const candidates = freshness
    ? [freshness.missed ?? []].flat()
    : cluster.requests.filter(
        (write) =>
          precedesRequest(write, read) &&
          keysOf(write.operation).some((key) => keysOf(read.operation).includes(key)),
      );
  const missed = candidates
    .flatMap((write) => decisionOf(cluster, write) ?? [])
    .find(({ timestamp }) => timestamp > value);
  const returned = `Your read at timestamp ${value} returned ${formatReads(snapshot)}`;
  return missed
    ? {
        kind: 'stale',
        effect: 'inconsistent',
        label: 'Stale',
        holders: null,
        value,
        text: `${returned}. It missed a completed write, whose timestamp ${missed.timestamp} is higher.`,
      }
    : {
        kind: 'read',
        effect: 'done',
        label: 'Answered',
        holders: null,
        value,
        text: `${returned}, without taking any lock.`,
      };
};

/** Reports a transaction without a commit record. Once no server works on it any longer, it is presumed aborted. */
const uncommittedFate = (
  { id, operation, outcome }: OperationRecord,
  cluster: Cluster,
): Fate | null => {
  const has = (note: string): boolean =>
    cluster.notes<Stamped>(note).some(({ data }) => data.name === id);
  if (isRead(operation.kind) || outcome === 'ok' || (outcome !== 'fail' && !has('start-commit')))
    return null;
  const subject = `Your transaction ${commandText(operation)}`;
  const aborted = { effect: 'refused', label: 'Aborted', holders: [], value: id } as const;
  if (outcome === 'fail')
    return has('timeout')
      ? {
          ...aborted,
          kind: 'aborted',
          text: `${subject} is aborted, because a shard did not answer in time.`,
        }
      : null;
  const holders = serversWhere(cluster, ({ prepared, transactions }) =>
    [...prepared, ...transactions.values()].some(({ attempt }) => attempt.name === id),
  );
  return holders.length > 0 || outcome === 'open'
    ? {
        kind: 'undecided',
        effect: 'pending',
        label: 'Undecided',
        holders,
        value: id,
        text: `${subject} has no commit record at its coordinator.`,
      }
    : {
        ...aborted,
        kind: 'presumed-abort',
        text: `${subject} is aborted, because its coordinator logged no decision.`,
      };
};

/** Says at which timestamp a transaction has committed or read. */
export const fate = (request: OperationRecord, cluster: Cluster): Fate | null => {
  const decision = decisionOf(cluster, request);
  if (decision === undefined)
    return readFate(request, cluster) ?? uncommittedFate(request, cluster);
  const nodes = loggersOf(cluster, decision);
  return {
    kind: 'committed',
    effect: 'done',
    label: 'Committed',
    holders: serversWhere(
      cluster,
      ({ prepared, versions }) =>
        prepared.some(({ attempt }) => attempt.id === decision.id) ||
        [...versions.values()].some((list) =>
          [...list].some(({ writer }) => writer === decision.id),
        ),
    ),
    nodes,
    value: decision.timestamp,
    text: `Your transaction ${commandText(request.operation)} is committed with timestamp ${decision.timestamp}.`,
  };
};

/** Names the shards that are blocked or unavailable. */
export const condition = (cluster: Cluster): Condition | null => {
  const blocked = cluster.where(({ prepared }) => prepared.length > 0);
  if (blocked.length > 0)
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      nodes: blocked,
      text: `${formatServers(blocked)} must keep a prepared write locked, and keep asking, until its coordinator reports the outcome.`,
    };
  const nodes = cluster.servers.filter(({ status }) => status !== 'up').map(({ id }) => id);
  if (nodes.length > 0)
    return {
      kind: 'shard-down',
      label: 'Shard down',
      harm: 'blocked',
      nodes,
      isImplied: true,
      text: `The keys of ${formatServers(nodes)} are unavailable. Each server here stands for a whole Paxos group.`,
    };
  return {
    kind: 'idle',
    label: 'Idle',
    harm: null,
    isImplied: true,
    text: 'No shard holds a prepared write. A new transaction needs its coordinator to reach the shard of each key.',
  };
};

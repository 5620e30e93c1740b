import {
  type ClusterView,
  type Condition,
  commandText,
  formatServers,
  isRead,
  operationIdOf,
} from '../../../kit/internal.ts';
import { writesText } from '../../families/commit/transactions.ts';
import { type FateReader, readFate } from '../../families/stores/fates.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import { compareStores } from '../../families/stores/spread.ts';
import type { Owner, Server } from '../algorithm/state.ts';
import type { About, Written } from './notes.ts';

/** Says whether a transaction has committed, and on which copies. */
export const fate: FateReader<Server> = (request, cluster) => {
  const { answeredBy, id: value, operation, outcome } = request;
  const subject = `Your transaction ${operation.kind === 'transaction' ? writesText(operation.writes) : commandText(operation)}`;
  const isOwn = ({ owner }: { readonly owner: Owner }): boolean =>
    operationIdOf(owner.request) === value;
  const hasPrepared = ({ prepared }: Server): boolean => [...prepared.values()].some(isOwn);
  const notesOf = <Data>(...ids: readonly string[]) =>
    cluster.notes<About & Data>(...ids).filter(({ data }) => isOwn(data));
  const [aborted] = notesOf<{ reason: string }>('abort');
  if (aborted)
    return {
      kind: 'aborted',
      effect: 'refused',
      label: 'Aborted',
      holders: [],
      value,
      text: `${subject} is aborted (${aborted.data.reason}), and changes no copy.`,
    };
  const [committed] = notesOf<Written>('commit');
  const open = serversWhere(
    cluster,
    (server) => hasPrepared(server) || [...server.active.values()].some(isOwn),
  );
  if (!committed && !isRead(operation.kind) && open.length > 0)
    return {
      kind: 'undecided',
      effect: 'pending',
      label: 'Undecided',
      holders: open,
      value,
      text: `${subject} is undecided.`,
    };
  if (
    !committed &&
    !isRead(operation.kind) &&
    outcome === 'unknown' &&
    notesOf('request-locks').length > 0
  )
    return {
      kind: 'aborted',
      effect: 'refused',
      label: 'Aborted',
      holders: [],
      value,
      text: `${subject} is aborted, because its coordinator logged no decision.`,
    };
  if (!committed)
    return readFate(request, cluster, (missed) =>
      missed ? `The copy at ${answeredBy} lacked it, and a read uses only one copy.` : '',
    );
  const { writes } = committed.data;
  const nodes = cluster.servers
    .filter(
      ({ id, state }) =>
        notesOf('commit', 'apply').some(({ node }) => node === id) &&
        writes.every(({ key, version }) => (state.copies.get(key)?.version ?? 0) >= version),
    )
    .map(({ id }) => id);
  return nodes.length === 0
    ? null
    : {
        kind: 'committed',
        effect: 'done',
        label: 'Committed',
        holders: [...nodes, ...serversWhere(cluster, hasPrepared)],
        nodes,
        value,
        text: `Your transaction ${writesText(writes)} is committed at ${formatServers(nodes)}.`,
      };
};

/** Names the replicas that hold locks, or else compares the copies. */
export const condition = (cluster: ClusterView<Server>): Condition | null => {
  const blocked = cluster.where(({ prepared }) => prepared.size > 0);
  if (blocked.length > 0)
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      nodes: blocked,
      text: `${formatServers(blocked, 'is', 'are')} blocked: a replica that has voted YES keeps its locks, and keeps asking, until it learns the decision.`,
    };
  const nodes = cluster.where(({ locks }) => locks.length > 0);
  if (nodes.length > 0)
    return {
      kind: 'locked',
      label: 'Locked',
      harm: 'blocked',
      nodes,
      text: `${formatServers(nodes, 'holds', 'hold')} locks for an unfinished transaction, which blocks conflicting ones.`,
    };
  return compareStores(cluster, {
    entries: ({ copies }) => [...copies].map(([key, { value }]) => [key, value] as const),
    repair: 'A read uses only one copy, so it can be stale.',
    availability:
      cluster.servers[0]?.state.self.rules['transactional-replication/write-all'] === false
        ? 'A write will skip any copy that it cannot reach.'
        : 'A read needs one copy, but a write aborts unless it reaches all of them.',
  });
};

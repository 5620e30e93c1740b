import {
  type ClusterView,
  type Condition,
  type Fate,
  isRead,
  type OperationId,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { readFate, returnedValue } from '../stores/fates.ts';
import { serversWhere } from '../stores/reach.ts';
import {
  compareStores,
  discardedFate,
  ownSuccessorsOf,
  type StoreComparison,
  spreadFate,
} from '../stores/spread.ts';
import { formatWrite, isNewerVersion, type VersionedStore, type VersionedWrite } from './store.ts';

/** Explains which of two versions wins. */
export const explainWinner = (winner: VersionedWrite, loser: VersionedWrite): string =>
  winner.time === loser.time
    ? `${formatWrite(winner)} has the same Lamport time, and the server ID breaks the tie`
    : `${formatWrite(winner)} has a higher Lamport time`;

/** Returns the write that a replica keeps although a request's write arrived after it. */
const findDefeat = (
  { log, store }: VersionedStore,
  id: OperationId,
): readonly [winner: VersionedWrite, loser: VersionedWrite] | null => {
  const writes = [...log];
  const index = writes.findIndex((write) => write.id === id);
  const loser = writes[index];
  if (!loser || store.get(loser.key)?.id === id) return null;
  const winner = writes
    .slice(0, index)
    .findLast((write) => write.key === loser.key && isNewerVersion(write, loser));
  return winner ? [winner, loser] : null;
};

/** Says how far a write has spread in a last-writer-wins store, or why a read could miss one. */
export const causalFate = <Server extends VersionedStore>(
  request: OperationRecord,
  cluster: ClusterView<Server>,
  placement?: StoreComparison<Server>['placement'],
): Fate | null => {
  if (isRead(request.operation.kind))
    return readFate(request, cluster, (missed) => {
      if (!missed) return '';
      const defeat = cluster.servers
        .map(({ state }) => findDefeat(state, missed.id))
        .find((each) => each?.[0].value === returnedValue(request));
      if (defeat) return `That write lost a conflict: ${explainWinner(...defeat)}.`;
      return missed.client === request.client
        ? `${request.answeredBy} answered without it, although a client should read its own writes.`
        : `${request.answeredBy} answered without it: causal consistency covers only the writes that the reader depends on.`;
    });
  const stores = ({ store }: Server): boolean =>
    [...store.values()].some(({ id }) => id === request.id);
  for (const { id, state } of cluster.servers) {
    const defeat = findDefeat(state, request.id);
    if (defeat && ownSuccessorsOf(request, cluster).every((later) => later.id !== defeat[0].id))
      return discardedFate(
        request,
        cluster,
        [id],
        serversWhere(cluster, stores),
        explainWinner(...defeat),
      );
  }
  return spreadFate(request, cluster, {
    hasApplied: ({ log }) => [...log].some(({ id }) => id === request.id),
    stores,
    placement,
  });
};

/** Names a write that is held back, or else compares the replicas. */
export const causalCondition = <Server extends VersionedStore>(
  cluster: ClusterView<Server>,
  {
    held,
    ...comparison
  }: Omit<StoreComparison<Server>, 'entries'> & {
    readonly held?: (server: Server) => readonly Pick<VersionedWrite, 'key' | 'value'>[];
  },
): Condition | null => {
  for (const { id, state } of cluster.running) {
    const [write] = held?.(state) ?? [];
    if (write)
      return {
        kind: 'held-back',
        label: 'Held back',
        harm: 'blocked',
        nodes: [id],
        value: formatWrite(write),
        text: `${id} holds ${formatWrite(write)} back for as long as a write that it depends on is unconfirmed.`,
      };
  }
  return compareStores(cluster, {
    ...comparison,
    entries: ({ store }) => [...store].map(([key, { value }]) => [key, value] as const),
  });
};

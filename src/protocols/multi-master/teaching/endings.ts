import { type ClusterView, type Condition, operationIdOf } from '../../../kit/internal.ts';
import { type FateReader, readFate } from '../../families/stores/fates.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import {
  compareStores,
  discardedFate,
  ownSuccessorsOf,
  spreadFate,
} from '../../families/stores/spread.ts';
import type { Server } from '../algorithm/multi-master.ts';
import { dominates, type Version } from '../algorithm/versions.ts';
import { type Conflict, formatWrite, type Written } from './notes.ts';

type View = ClusterView<Server>;

/** Says how far a write has spread, or which conflict it has lost. */
export const fate: FateReader<Server> = (request, cluster) => {
  const { answeredBy, id, operation } = request;
  if (operation.kind === 'get') {
    const hasSiblings = cluster.notes('conflict-shown').some((note) => note.operation === id);
    const reason = hasSiblings
      ? 'It found concurrent versions, which the client must reconcile.'
      : `${answeredBy} answered from its own copy, without asking another replica.`;
    return readFate(request, cluster, () => reason);
  }
  const isOwn = (version: Version): boolean => operationIdOf(version.request) === id;
  const stores = ({ items }: Server): boolean =>
    [...items.values()].some(({ versions }) => versions.some(isOwn));
  const ownIds = [request, ...ownSuccessorsOf(request, cluster)].map((each) => each.id);
  const defeats = cluster
    .notes<Conflict>('resolve-conflict', 'discard-later-write')
    .filter(
      ({ data }) =>
        isOwn(data.loser) && !ownIds.some((own) => own === operationIdOf(data.winner.request)),
    );
  const defeat = defeats[0]?.data;
  if (defeat)
    return discardedFate(
      request,
      cluster,
      defeats.map(({ node }) => node),
      serversWhere(cluster, stores),
      `it lost to ${formatWrite(defeat.key, defeat.winner)} under last writer wins`,
    );
  const accepted = cluster.notes<Written>('accept').filter(({ data }) => isOwn(data.version));
  return accepted.length === 0
    ? null
    : spreadFate(request, cluster, {
        stores,
        hasApplied: ({ items }) =>
          accepted.some(({ data }) =>
            dominates(items.get(data.key)?.known ?? [], data.version.vector),
          ),
      });
};

/** Says whether the replicas have converged. */
export const condition = (cluster: View): Condition | null => {
  const hasMaster = cluster.where(({ nearestMaster }) => nearestMaster === null).length > 0;
  return compareStores(cluster, {
    entries: ({ items }) =>
      [...items].map(
        ([key, { versions }]) =>
          [key, versions.map(({ value }) => value ?? 'deleted').join()] as const,
      ),
    siblingKeys: ({ items }) =>
      [...items].flatMap(([key, { versions }]) => (versions.length > 1 ? key : [])),
    repair:
      cluster.servers[0]?.state.self.rules['multi-master/anti-entropy'] === false
        ? 'Without anti-entropy, a lost update is never resent.'
        : 'Anti-entropy repairs only replicas that can communicate.',
    alone: hasMaster
      ? 'The only running server is a master, so it still accepts writes.'
      : undefined,
    availability: hasMaster
      ? `A master accepts writes on its own, ${cluster.running.length < cluster.servers.length ? 'so no failover is needed' : 'even if it reaches no other'}.`
      : 'No master is running, so they serve only reads.',
  });
};

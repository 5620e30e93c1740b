/** A delete leaves no trace once its tombstone is gone, so it is judged by what remains of the value that it removed. */

import { type ClusterView, type Fate, type OperationRecord, say } from '../../../kit/internal.ts';
import { userWrite } from '../../families/stores/fates.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import { replicasOf, type Server } from '../algorithm/replica.ts';
import { includes } from '../algorithm/versions.ts';
import type { Write } from './notes.ts';
import { notesIn } from './read-notes.ts';

type View = ClusterView<Server>;

const keepsTombstones = ({ servers }: View): boolean =>
  servers[0]?.state.self.rules['dynamo/tombstones'] !== false;

/** Whether a write is a delete whose tombstone the replicas need no longer keep. */
export const isPastGrace = ({ item: { versions } }: Write, cluster: View): boolean => {
  const graceMicros = cluster.servers[0]?.state.self.parameters.tombstoneGrace ?? 0;
  return versions.every(
    ({ time, value }) =>
      value === null && (!keepsTombstones(cluster) || time + graceMicros < cluster.world.nowMicros),
  );
};

/** Whether a server stores a value that a delete had removed. */
export const hasDeletedValue = ({ items }: Server, { item, key }: Write): boolean =>
  items.get(key)?.versions.some(({ dot, value }) => value !== null && includes(item.known, dot)) ??
  false;

/** Says why nothing stops a deleted value from returning, as a clause. */
export const describeMissingTombstone = (cluster: View): string =>
  keepsTombstones(cluster)
    ? 'the tombstone’s grace period is over'
    : 'no replica keeps a tombstone';

/** Reports a delete that is past its grace period. */
export const expiredFate = (request: OperationRecord, deletion: Write, cluster: View): Fate => {
  const { key } = deletion;
  const replicas = serversWhere(cluster, (server) =>
    replicasOf(server, server.self.parameters, key).includes(server.self.id),
  );
  const stale = serversWhere(cluster, (server) => hasDeletedValue(server, deletion));
  const holders = replicas.filter((id) => !stale.includes(id));
  const subject = userWrite(request);
  const cause = describeMissingTombstone(cluster);
  if (stale.length === 0)
    return {
      kind: 'deleted',
      effect: 'done',
      label: 'Deleted',
      holders,
      value: request.id,
      ...say`${subject} took effect: no replica has the value any more.`,
    };
  const common = { holders, nodes: stale, value: request.id };
  const deleters = notesIn(cluster, 'create-version', 'store-copy')
    .filter(({ data }) => data.key === key && includes(data.item.known, deletion.dot))
    .map(({ node }) => node);
  return stale.some((id) => deleters.includes(id))
    ? {
        ...common,
        kind: 'resurrected',
        effect: 'discarded',
        label: 'Discarded',
        holders: [],
        ...say`${subject} is undone: ${cause}, so a replica that had missed the delete brought the old value back. It is now on ${{ nodes: stale }}.`,
      }
    : {
        ...common,
        kind: 'partly-deleted',
        effect: 'done',
        label: 'Partly deleted',
        missing: stale,
        ...say`${subject} has not reached ${{ nodes: stale }}, and ${cause}, so the old value can return.`,
      };
};

import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { LOCK_SERVICE, type Server, STORAGE } from '../algorithm/state.ts';

type Cluster = ClusterView<Server>;

/** Says whether storage has applied a write, and whether it overwrote a later holder's work. */
export const fate = ({ client, id, outcome }: OperationRecord, cluster: Cluster): Fate | null => {
  const stored = cluster
    .notes<{ key: string; value: string; token: number; request: string }>('store')
    .find(({ data }) => data.request === id);
  // A crash can still erase a write that has not reached the disk.
  const isKept = cluster.servers.some(({ durable, state, status }) => {
    const kept = status === 'down' ? (durable as Partial<Server> | null) : state;
    return (kept?.sessions?.get(client) ?? 0) >= (stored?.server.sessions.get(client) ?? 1);
  });
  if (!stored || !(isKept || outcome === 'ok')) return null;
  const { key, token, value } = stored.data;
  const text = `Your write was stored as ${key}=${value} under token ${token}`;
  return token < stored.before.fence
    ? {
        kind: 'unfenced',
        effect: 'inconsistent',
        label: 'Stale write',
        holders: [STORAGE],
        value: token,
        text: `${text}, although storage had seen token ${stored.before.fence}. This can lose an update.`,
      }
    : {
        kind: 'stored',
        effect: 'done',
        label: 'Stored',
        holders: [STORAGE],
        value: token,
        text: `${text}.`,
      };
};

/** Says what the workers are waiting for. */
export const condition = (cluster: Cluster): Condition | null => {
  const busy = cluster.where(({ jobs }) => jobs.length > 0);
  for (const [value, need] of [
    [LOCK_SERVICE, 'a lease from the lock service'],
    [STORAGE, 'the storage server'],
  ] as const) {
    const nodes = busy.filter((id) => !cluster.reachableFrom(id).includes(value));
    if (nodes.length > 0)
      return {
        kind: 'retrying',
        label: 'Retrying',
        harm: 'blocked',
        nodes,
        value,
        text: `${formatServers(nodes, 'keeps', 'keep')} retrying: every job needs ${need} ${value}, which is unreachable.`,
      };
    if (cluster.world.node(value).status !== 'up')
      return {
        kind: 'unavailable',
        label: 'Unavailable',
        harm: 'blocked',
        value,
        text: `Every new job needs ${need} ${value}, which is not running.`,
      };
  }
  const holder = cluster.running.find(({ id }) => id === LOCK_SERVICE)?.state.holder;
  return holder
    ? {
        kind: 'held',
        label: 'Lock is held',
        harm: null,
        value: holder.worker,
        text: `The lock is granted to ${holder.worker}, so every other worker must wait.`,
      }
    : {
        kind: 'free',
        label: 'Lock is free',
        harm: null,
        isImplied: true,
        text: `The lock is free. A worker that can reach both ${LOCK_SERVICE} and ${STORAGE} can run a job.`,
      };
};

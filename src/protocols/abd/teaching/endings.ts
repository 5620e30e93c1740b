import {
  type ClusterView,
  type Condition,
  formatServers,
  hasSlowDisk,
  inNodeOrder,
  operationIdOf,
} from '../../../kit/internal.ts';
import { type FateReader, formatUserWrite, readFate } from '../../families/stores/fates.ts';
import { OVERWRITTEN, serversWhere } from '../../families/stores/reach.ts';
import { copyOf, quorumSize, type Server } from '../algorithm/state.ts';
import { formatTimestamp, isLater, type Timestamp } from '../algorithm/timestamps.ts';
import type { Phase } from './notes.ts';

type View = ClusterView<Server>;

/** Says whether an operation has reached a quorum. */
export const fate: FateReader<Server> = (request, cluster) => {
  const { id: value, operation, outcome } = request;
  const find = (...ids: readonly string[]) =>
    cluster
      .notes<Phase & { stamp: Timestamp }>(...ids)
      .findLast(({ data }) => operationIdOf(data.operation.request) === value);
  const stuck = cluster.where(({ operations }) => operations.has(value));
  if (operation.kind === 'get') {
    if (stuck.length > 0)
      return {
        kind: 'waiting',
        effect: 'pending',
        label: 'No quorum',
        holders: null,
        nodes: stuck,
        value,
        text: `Your read of ${operation.key} gets no answer, rather than a possibly stale one.`,
      };
    const quorum = inNodeOrder(
      find('read-recorded', 'skip-write-back', 'return-without-write-back')?.data.operation
        .answered ?? [],
    );
    return readFate(request, cluster, (missed) =>
      missed
        ? `That write did not have the highest timestamp at ${formatServers(quorum)}.`
        : `Its quorum (${formatServers(quorum)}) reported no newer value.`,
    );
  }
  const write = formatUserWrite(request);
  const stamped = find('write-recorded')?.data;
  if (!stamped)
    return stuck.length === 0
      ? null
      : {
          kind: 'waiting',
          effect: 'pending',
          label: 'Not stored',
          holders: [],
          nodes: stuck,
          value,
          text: `${write} is stuck in phase 1, so no replica stores it yet.`,
        };
  const nodes = cluster.servers
    .filter(({ state }) => !isLater(stamped.stamp, copyOf(state, stamped.operation.key).stamp))
    .map(({ id }) => id);
  if (nodes.length === 0) return null;
  const copyAt = (server: Server) => copyOf(server, stamped.operation.key);
  const holders = serversWhere(
    cluster,
    (server) => nodes.includes(server.self.id) && !isLater(copyAt(server).stamp, stamped.stamp),
  );
  const isComplete =
    outcome === 'ok' || cluster.servers.some(({ state }) => nodes.length >= quorumSize(state));
  // A write that nobody holds is replaced even if only crashed servers have its successor.
  const witnesses = [...cluster.running, ...(holders.length === 0 ? cluster.servers : [])];
  // A replica that was down while the others replaced the write does not revive it by restarting.
  const successor = witnesses.some(
    ({ id, incarnation }) => incarnation === 0 && holders.includes(id),
  )
    ? undefined
    : witnesses
        .map(({ state }) => copyAt(state))
        .find(({ stamp }) => isLater(stamp, stamped.stamp));
  const stored = {
    effect: isComplete ? 'done' : 'pending',
    label: isComplete ? 'Written' : 'Incomplete',
    holders,
    ...(successor && OVERWRITTEN),
  } as const;
  const reach = `${formatServers(nodes, 'has', 'have')} timestamp ${formatTimestamp(stamped.stamp)} or higher`;
  const replaced =
    successor &&
    `${write} ${outcome === 'ok' ? 'was complete, but' : 'was not acknowledged, and'} is replaced by ${stamped.operation.key}=${successor.value}, which has a higher timestamp.`;
  return outcome === 'ok'
    ? {
        kind: 'written',
        ...stored,
        nodes,
        value,
        text: replaced ?? `${write} is complete: ${reach}.`,
      }
    : {
        kind: 'unacknowledged',
        mentionsReply: true,
        ...stored,
        nodes,
        value,
        text: replaced ?? `${write} was not acknowledged, but is not undone: ${reach}.`,
      };
};

/** Says which servers can gather a quorum. */
export const condition = (cluster: View): Condition | null => {
  const [any] = cluster.running;
  if (!any) return null;
  const value = quorumSize(any.state);
  const quorum = `a quorum of ${value}`;
  const stuck = cluster.where(({ operations }) => operations.size > 0);
  if (stuck.length > 0)
    return {
      kind: 'retransmitting',
      label: 'No quorum',
      harm: 'blocked',
      nodes: stuck,
      text: `${formatServers(stuck, 'keeps', 'keep')} retransmitting until ${quorum} replies.`,
    };
  const nodes = cluster.where(({ self }) => cluster.reachableFrom(self.id).length >= value);
  const fast = cluster.where(({ self }) => !hasSlowDisk(cluster.world.node(self.id)));
  return nodes.length === 0
    ? {
        kind: 'no-quorum',
        label: 'No quorum',
        harm: 'blocked',
        value,
        text: `No server reaches ${quorum}, so no read or write can complete.`,
      }
    : {
        kind: 'available',
        label: 'Available',
        harm: null,
        nodes,
        value,
        isImplied: true,
        text:
          fast.length < value
            ? `Every available quorum of ${value} includes a server with a slow disk, so every write must wait for one.`
            : `Reads and writes work at ${formatServers(nodes)}, where ${quorum} is within reach. There is no leader to elect.`,
      };
};

import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { reachOf, serversWhere } from '../../families/stores/reach.ts';
import type { Server } from '../algorithm/state.ts';
import { silentPeers } from '../algorithm/timestamps.ts';

type Cluster = ClusterView<Server>;

/** Returns the IDs of the messages that a server has delivered, in order. */
export const deliveredIds = ({ delivered }: Server): readonly string[] =>
  [...delivered].map(({ update }) => update.id);

/** Says which running servers have delivered a multicast. */
export const fate = (request: OperationRecord, cluster: Cluster): Fate | null => {
  const sent = cluster
    .notes<{ id: string; label: string }>('stamp', 'multicast')
    .find(({ data }) => data.id.endsWith(`:${request.id}`))?.data;
  if (!sent) return null;
  const nodes = cluster.where((server) => deliveredIds(server).includes(sent.id));
  const hasDelivered = (server: Server): boolean => deliveredIds(server).includes(sent.id);
  const holders = serversWhere(cluster, hasDelivered);
  return {
    kind: nodes.length > 0 ? 'delivered' : 'undelivered',
    ...(holders.length > 0
      ? reachOf(
          cluster,
          'Delivered',
          holders,
          serversWhere(cluster, (server) => !hasDelivered(server)),
        )
      : {
          effect: 'pending',
          label: 'Not delivered',
          holders: serversWhere(cluster, ({ queue }) =>
            queue.some(({ update }) => update.id === sent.id),
          ),
        }),
    nodes,
    value: sent.id,
    text: `${nodes.length > 0 ? formatServers(nodes, 'has', 'have') : 'No running server has'} delivered your multicast ${sent.label}.`,
  };
};

/** Reports replicas that disagree, or what the head of a queue waits for. */
export const condition = (cluster: Cluster): Condition | null => {
  const [longest] = cluster.running.toSorted(
    (a, b) => b.state.delivered.length - a.state.delivered.length,
  );
  if (!longest) return null;
  const order = deliveredIds(longest.state);
  const [deviant] = cluster.where((server) =>
    deliveredIds(server).some((id, index) => id !== order[index]),
  );
  if (deviant)
    return {
      kind: 'diverged',
      label: 'Diverged',
      harm: 'damage',
      nodes: [longest.id, deviant],
      text: `${longest.id} and ${deviant} have delivered different sequences, and nothing will repair that.`,
    };
  for (const { id, state } of cluster.running) {
    const [head] = state.queue;
    if (!head) continue;
    const reason = head.isFinal
      ? `${formatServers(silentPeers(state, head))} could still send a message with a lower timestamp`
      : 'its priority is agreed only when every server has proposed one';
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      nodes: [id],
      text: `${id} holds ${head.update.label} back, because ${reason}.`,
    };
  }
  const behind = cluster.where(({ delivered }) => delivered.length < order.length);
  // Each sequence is a prefix of the longest, so all of these lack its last message.
  const missing = longest.state.delivered.at(order.length - 1)?.update;
  if (missing && behind.length > 0)
    return {
      kind: 'behind',
      label: 'Replicas differ',
      harm: 'divergence',
      nodes: behind,
      text: `${formatServers(behind, 'lacks', 'lack')} ${missing.sender}’s multicast ${missing.label}, which ${longest.id} has delivered.`,
    };
  const value = longest.state.balance;
  const isWhole = cluster.reachableFrom(longest.id).length === cluster.servers.length;
  return {
    kind: 'agreed',
    label: 'Agreed',
    harm: null,
    value,
    text: `Every running replica has a balance of $${value}.${isWhole ? '' : ' A new message can be ordered safely only if every member answers.'}`,
  };
};

import {
  type ClusterView,
  type Condition,
  type Fate,
  formatList,
  formatServers,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { OVERWRITTEN, serversWhere, tenseOfLoss } from '../../families/stores/reach.ts';
import { formatUpdate, hasQuorum, roleOf, type Server } from '../algorithm/state.ts';
import { subscriptionsOf } from '../algorithm/topics.ts';

type Cluster = ClusterView<Server>;

const topicFate = (cluster: Cluster, id: string, topic: string, isPublication: boolean): Fate => {
  if (!isPublication) {
    const nodes = cluster.where((server) =>
      subscriptionsOf(server).some((each) => each.topic === topic),
    );
    return {
      kind: 'subscribed',
      effect: 'done',
      label: 'Delivered',
      holders: null,
      nodes,
      value: topic,
      text: `Of the running servers, ${nodes.length > 0 ? formatServers(nodes, 'subscribes', 'subscribe') : 'none subscribes'} to ${topic}.`,
    };
  }
  const deliveries = cluster
    .notes<{ id: string }>('topic-message')
    .filter(({ data }) => data.id === id);
  const nodes = [...new Set(deliveries.map(({ node }) => node))];
  return {
    kind: 'published',
    effect: 'done',
    label: 'Published',
    holders: nodes.length > 0 ? nodes : null,
    nodes,
    value: id,
    text: `Your publication to ${topic} was delivered by ${nodes.length > 0 ? formatServers(nodes) : 'no subscriber'}. A later subscriber will not get it.`,
  };
};

/** Returns the ID of the last update with this label that a server has delivered, or has got by state transfer. */
const findLastUpdate = (
  cluster: Cluster,
  node: string,
  label: string,
  beforeView = Number.POSITIVE_INFINITY,
): string | undefined => {
  const last = cluster
    .notes<{ id: string; label: string; view: number }>('delivered', 'joined')
    .findLast(
      ({ data, id, server, ...note }) =>
        note.node === node &&
        (id === 'joined'
          ? server.view.id < beforeView
          : data.label === label && data.view < beforeView),
    );
  if (last?.id !== 'joined') return last?.data.id;
  const {
    flushed,
    id,
    survivors: [donor],
  } = last.server.view;
  return (
    flushed.findLast(({ update }) => formatUpdate(update) === label)?.update.id ??
    (donor && findLastUpdate(cluster, donor, label, id))
  );
};

/** Says which servers have delivered a write, and whether the group still has it. */
export const fate = ({ id, operation }: OperationRecord, cluster: Cluster): Fate | null => {
  const deliveries = cluster
    .notes<{ id: string; view: number }>('delivered')
    .filter(({ data }) => data.id.endsWith(`.${id}`));
  const [first] = deliveries;
  if (!first || !('key' in operation)) return null;
  if (operation.kind !== 'put')
    return topicFate(cluster, first.data.id, operation.key, 'value' in operation);
  const nodes = cluster.servers
    .map((each) => each.id)
    .filter((each) => deliveries.some(({ node }) => node === each));
  const value = formatUpdate({ id, ...operation });
  const { view } = first.data;
  const text = `${formatServers(nodes)} delivered ${value} in view ${view}`;
  // A replica keeps only the value, which another write may have repeated.
  const holders = serversWhere(cluster, ({ replica }) =>
    [...replica.entries].some(
      ([key, stored]) => key === operation.key && stored === operation.value,
    ),
  ).filter((node) => findLastUpdate(cluster, node, value)?.endsWith(`.${id}`) ?? true);
  const isOverwritten =
    cluster.running.every((each) => !holders.includes(each.id)) &&
    cluster
      .where(({ replica }) => [...replica.entries].some(([key]) => key === operation.key))
      .some((each) => nodes.includes(each));
  const next = cluster
    .notes<{ view: number }>('installed')
    .find(({ data }) => data.view === view + 1)?.server.view;
  return next && !next.survivors.some((each) => nodes.includes(each))
    ? {
        kind: 'lost',
        effect: 'lost',
        label: 'Lost',
        holders,
        nodes,
        value,
        text: `${text}, but no survivor did, so view ${next.id} lacks it and it ${tenseOfLoss(cluster, holders) === 'is' ? 'is lost' : 'will be lost if its holders rejoin'}.`,
      }
    : {
        kind: 'delivered',
        effect: 'done',
        label: 'Delivered',
        holders: holders.length > 0 || isOverwritten ? holders : null,
        ...(isOverwritten && OVERWRITTEN),
        nodes,
        value,
        text: `${text}.`,
      };
};

/** Says which view is current, and who is blocked. */
export const condition = (cluster: Cluster): Condition | null => {
  if (cluster.recurring.includes('installed'))
    return {
      kind: 'unstable',
      label: 'Unstable',
      harm: 'blocked',
      text: 'Views keep changing, because some members cannot hear each other and ask for a new view again and again.',
    };
  const views = cluster.running
    .filter(({ state }) => roleOf(state) === 'member' && hasQuorum(state))
    .map(({ state }) => state.view);
  const [latest] = views.toSorted((a, b) => b.id - a.id);
  if (!latest)
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      text: 'The group is blocked: no member can multicast until a majority of the last view agrees on the next.',
    };
  const { id: value, members: nodes } = latest;
  const rival = views.find(({ members }) => !members.some((id) => nodes.includes(id)));
  if (rival)
    return {
      kind: 'split-brain',
      label: 'Split brain',
      harm: 'damage',
      nodes,
      text: `The group has split: one view has ${formatServers(nodes)}, another has ${formatServers(rival.members)}, and both accept writes.`,
    };
  const blocked = cluster.where(
    (server) => server.view.members.includes(server.self.id) && !hasQuorum(server),
  );
  const text = `View ${value} consists of ${formatList(nodes)}.`;
  if (blocked.length > 0)
    return {
      kind: 'minority',
      label: 'Minority blocked',
      harm: 'blocked',
      nodes: blocked,
      value,
      text: `${text} ${formatServers(blocked, 'is', 'are')} blocked without a majority.`,
    };
  return {
    kind: 'view',
    label: 'One view',
    harm: null,
    nodes: cluster.where(({ view }) => view.id === value),
    value,
    text,
    isImplied: cluster.requests.at(-1)?.operation.kind.endsWith('()') === false,
  };
};

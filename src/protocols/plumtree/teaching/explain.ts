import {
  colouredByValue,
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatCount,
  formatList,
  inNodeOrder,
  lastItems,
  messageDescriber,
  type NodeId,
  type NodeState,
  narrator,
  nodeDescription,
  type Topology,
  type TopologyInput,
} from '../../../kit/internal.ts';
import { plumtreeNode } from '../algorithm/node.ts';
import { columnsFor } from '../algorithm/overlay.ts';
import { eagerPeers, findDelivery, type Message } from '../algorithm/peer.ts';
import { cite, rules } from '../paper.ts';

const SHOWN_VALUES = 4;

const describeNode = (state: NodeState) => {
  const peer = plumtreeNode.of(state);
  const { delivered, lazy, missing } = peer;
  return nodeDescription({
    role: missing.length > 0 ? 'Waiting' : 'Peer',
    epoch: delivered.last?.id.number ?? null,
    ...(delivered.length > 0 && missing.length === 0 && { tone: 'done' }),
    belief: `has delivered ${formatCount(delivered.length, 'message')} and pushes to ${formatList(eagerPeers(peer)) || 'nobody'}`,
    value: lastItems(delivered, SHOWN_VALUES)
      .map(({ value }) => value)
      .join(' '),
    replica: undefined,
    fields: {
      eagerPushPeers: formatList(eagerPeers(peer)) || 'none',
      lazyPushPeers: formatList(inNodeOrder(lazy)) || 'none',
      missing: formatList(missing.map(({ id }) => `message ${id.number}`)) || 'none',
      delivered: delivered.length,
      parent: delivered.last?.parent ?? 'none',
      hops: delivered.last?.round ?? null,
    },
  });
};

/** A link between two running nodes is drawn as eager if either end pushes payloads over it. */
const topology = ({ servers }: TopologyInput): Topology => {
  const peers = new Map(
    servers
      .filter(({ status }) => status !== 'down')
      .map(({ id, state }) => [id, plumtreeNode.of(state)]),
  );
  const edges: [NodeId, NodeId][] = [];
  const backupEdges: [NodeId, NodeId][] = [];
  for (const [id, { lazy, neighbours }] of peers)
    for (const neighbour of neighbours) {
      const other = peers.get(neighbour);
      if (other === undefined || neighbour < id) continue;
      (lazy.includes(neighbour) && other.lazy.includes(id) ? backupEdges : edges).push([
        id,
        neighbour,
      ]);
    }
  return {
    kind: 'graph',
    isDirected: false,
    edges,
    backupEdges,
    columns: columnsFor(servers.length),
  };
};

const whyNot = defineWhyNot(plumtreeNode.read, (peer, around) => {
  const question = (number: number): string =>
    `Why has ${around.id} not delivered message ${number}?`;
  if (peer.missing.length > 0)
    return peer.missing.map(({ announcers: [next], id }) => ({
      ...explainWait(
        question(id.number),
        'it has received an announcement but no payload',
        next === undefined
          ? 'it has sent GRAFT to every announcer'
          : `it will send GRAFT to ${next.from} when its timer expires`,
      ),
      statement: `for the payload of message ${id.number}`,
      peers: next ? [next.from] : [],
    }));
  return peer.neighbours
    .flatMap((other) => {
      const id = plumtreeNode.read(around.stateOf(other))?.delivered.last?.id;
      if (id === undefined || findDelivery(peer, id) !== null) return [];
      return [
        explainWait(
          question(id.number),
          `${other} has it, but pushes or announces each message only once`,
          around.reach(other) === 'open'
            ? 'that message is still in flight or was missed'
            : describeObstacles([other], around),
        ),
      ];
    })
    .slice(0, 1);
});

/** How the page draws and explains Plumtree. Each broadcast has its own colour. */
export const presentation = {
  epochName: 'message',
  ringTimer: 'graftTimeout',
  describeNode,
  // Each origin counts from 1, so on the stage a number's colour would make different broadcasts look alike.
  rolesForKeys: (_keys: readonly string[], servers: readonly NodeState[]) =>
    servers.map((state) => ({ role: describeNode(state).role, epoch: null })),
  describeMessage: colouredByValue<Message>(
    messageDescriber<Message>({
      gossip: ({ id }) => ['data', `GOSSIP ${id.number}`],
      iHave: ({ id }) => ['acknowledgement', `IHAVE ${id.number}`],
      graft: ({ id, wantsPayload }) => ['vote', wantsPayload ? `GRAFT ${id.number}` : 'GRAFT'],
      prune: () => ['refusal', 'PRUNE'],
    }),
    (message) => (message.type === 'gossip' ? message.value : undefined),
  ),
  describePart: () => ({
    text: 'broadcasts within this side',
    brief: 'local only',
    needsPartition: true,
    able: true,
  }),
  narrate: narrator(rules, cite, {
    onRestart: () => ({ text: 'restarts with no messages and all links eager' }),
  }),
  whyNot,
  topology,
  loadFigure: () => import('./figure.ts'),
};

import {
  defineNode,
  done,
  type EventOf,
  formatCount,
  type NodeContext,
  type NodeId,
  SharedList,
  SharedMap,
  withEntry,
} from '../../kit/internal.ts';
import { durableLinks } from '../families/agreement/durable-links.ts';
import { type BrachaType, stepBracha } from './bracha.ts';
import {
  type Bracha,
  type Broadcast,
  formatBroadcast,
  instanceOf,
  type Payload,
  thresholdsOf,
  withInstance,
} from './state.ts';

type Node = NodeContext<Bracha>;

const hasDeliveredOwn = ({ id, state }: Node, sequence: number): boolean =>
  instanceOf(state, { sender: id, sequence }).delivered !== null;

const onRequest = (
  node: Node,
  { message: { operation, request } }: EventOf<Bracha, 'request'>,
): void => {
  const { state } = node;
  const last = state.requests.get(request.client);
  if (last?.request.sequence === request.sequence && hasDeliveredOwn(node, last.sequence))
    return node.reply(request, done);
  if (operation.kind !== 'broadcast(value)' || request.sequence <= (last?.request.sequence ?? 0))
    return;
  const sequence = (state.own?.sequence ?? 0) + 1;
  state.own = { sender: node.id, sequence, value: operation.value };
  state.requests = withEntry(state.requests, request.client, { request, sequence });
  const message = { type: 'initial', ...state.own } as const;
  node.note(`starts a broadcast of ${operation.value}`, { important: true });
  durableLinks.send(node, node.peers, message);
  receive(node, node.id, message);
};

const onMessage = (node: Node, event: EventOf<Bracha, BrachaType>): void => {
  if (durableLinks.accept(node, event)) receive(node, event.from, event.message);
};

const receive = (node: Node, from: NodeId, { type, sender, sequence, value }: Payload): void => {
  if (type === 'initial' && from !== sender) return;
  const { state } = node;
  const broadcast = { sender, sequence, value };
  const before = instanceOf(state, broadcast);
  let { instance, sends } = stepBracha(
    before,
    { from, to: node.id, type, value },
    thresholdsOf(state),
  );
  if (sends.includes('ready') && !node.ruleEnabled('bracha-broadcast/ready-phase')) {
    instance = { ...instance, readies: {}, delivered: before.delivered ?? value };
    sends = sends.filter((each) => each !== 'ready');
  }
  state.instances = withInstance(state, broadcast, instance);
  state.latest = broadcast;
  for (const each of sends) durableLinks.send(node, node.peers, { type: each, ...broadcast });
  if (sends.includes('echo')) node.note(`echoes ${value}, the first value from ${sender}`);
  if (sends.includes('ready')) noteReady(node, type, value);
  if (instance.delivered !== before.delivered) deliver(node, broadcast);
};

const noteReady = (node: Node, cause: BrachaType, value: string): void => {
  const { amplify, echo } = thresholdsOf(node.state);
  if (cause === 'ready')
    node.note(`sends READY ${value} after ${formatCount(amplify, 'matching READY')}`, {
      id: 'amplified',
      rule: 'bracha-broadcast/amplify',
    });
  else
    node.note(`sends READY ${value} after ${formatCount(echo, 'matching ECHO')}`, {
      rule: 'bracha-broadcast/echo-quorum',
    });
};

const deliver = (node: Node, broadcast: Broadcast): void => {
  const { state } = node;
  state.delivered = state.delivered.append(broadcast);
  node.note(`delivers ${broadcast.value} as ${formatBroadcast(broadcast)}`, {
    id: 'delivered',
    rule: 'bracha-broadcast/delivery-quorum',
    important: true,
  });
  if (broadcast.sender !== node.id) return;
  while (hasDeliveredOwn(node, state.completed + 1)) state.completed += 1;
  for (const { request, sequence } of state.requests.values())
    if (sequence === broadcast.sequence) node.reply(request, done);
};

/** A server that runs one instance of Bracha's protocol for each broadcast. */
export const brachaNode = defineNode<Bracha>({
  id: 'bracha-broadcast',
  updates: 'immutable',
  serves: ['broadcast(value)'],
  initialState: () => ({
    ...durableLinks.initialState,
    instances: SharedMap.from(),
    latest: null,
    own: null,
    completed: 0,
    requests: new Map(),
    delivered: SharedList.of(),
  }),
  durable: {
    ...durableLinks.durable,
    delivered: 'always',
    instances: 'along',
    latest: 'along',
    own: 'along',
    completed: 'along',
    requests: 'along',
  },
  start: durableLinks.start,
  states: {
    running: {
      request: onRequest,
      initial: onMessage,
      echo: onMessage,
      ready: onMessage,
      ...durableLinks.handlers,
    },
  },
});

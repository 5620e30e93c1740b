import {
  defineNode,
  done,
  type EventOf,
  failed,
  found,
  including,
  ms,
  type NodeContext,
  type NodeId,
  noChannels,
  type OperationOutcome,
  overChannels,
  type RequestId,
  sendInOrder,
  sum,
  unlessChosen,
  withEntry,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import {
  OPENING_BALANCE,
  type Payload,
  type Recording,
  recordedMoney,
  type SnapshotId,
  type Types,
} from './state.ts';

type Node = NodeContext<Types>;

const LATE_MARKER_MICROS = ms(50);
const RANDOM_AMOUNTS = [5, 10, 20];

const send = (node: Node, to: NodeId, message: Payload): void => {
  if (node.parameters.reliableChannels) sendInOrder(node, to, message);
  else node.send(to, message);
};

const save = (node: Node, recording: Recording): void => {
  node.state.recordings = withEntry(node.state.recordings, recording.initiator, recording);
};

const sendMarkers = (node: Node, id: SnapshotId): void => {
  for (const peer of unlessChosen(node.state, 'marker-recipients', node.peers))
    send(node, peer, { type: 'marker', ...id });
};

/** The marker-sending rule. */
const recordState = (node: Node, { initiator, number }: SnapshotId): void => {
  const { balance, unsentMarkers } = node.state;
  const id = { initiator, number };
  save(node, { ...id, balance, inTransit: new Map(), closed: [] });
  note(node, 'recorded', { ...id, balance });
  if (node.ruleEnabled('snapshot/marker-first')) return sendMarkers(node, id);
  if (unsentMarkers.length === 0) node.setTimer('markersDue', LATE_MARKER_MICROS);
  node.state.unsentMarkers = [...unsentMarkers, id];
};

/** The marker-receiving rule. */
const onMarker = (node: Node, { from, message }: EventOf<Types, 'marker'>): void => {
  const { initiator, number } = message;
  if (number > (node.state.recordings.get(initiator)?.number ?? 0)) recordState(node, message);
  const recording = node.state.recordings.get(initiator);
  if (recording?.number !== number || recording.closed.includes(from)) return;
  const closed = including(recording.closed, from);
  const balance = unlessChosen(node.state, 'recorded-balance', recording.balance);
  save(node, { ...recording, balance, closed });
  note(node, 'close-channel', { peer: from, have: closed.length, needed: node.peers.length });
  if (closed.length < node.peers.length) return;
  const amount = recordedMoney({ ...recording, balance });
  note(node, 'report', { initiator, number, amount });
  if (initiator === node.id) collect(node, node.id, number, amount);
  else send(node, initiator, { type: 'report', number, amount });
};

const onTransfer = (
  node: Node,
  { from, message: { id, amount } }: EventOf<Types, 'transfer'>,
): void => {
  node.state.balance += amount;
  note(node, 'received', { id, amount, peer: from });
  if (!node.ruleEnabled('snapshot/record-channels')) return;
  for (const recording of node.state.recordings.values()) {
    const { closed, inTransit } = recording;
    if (closed.length === node.peers.length) continue;
    if (closed.includes(from) && node.ruleEnabled('snapshot/stop-at-marker')) {
      note(node, 'after-marker', { peer: from });
      continue;
    }
    save(node, {
      ...recording,
      inTransit: withEntry(inTransit, from, (inTransit.get(from) ?? 0) + amount),
    });
    note(node, 'in-transit', { amount, peer: from });
  }
};

const initiate = (node: Node, request: RequestId): void => {
  const { collecting, recordings } = node.state;
  if (collecting !== null) {
    node.reply(collecting.request, failed('a newer snapshot replaced this one'));
    note(node, 'replaced');
  }
  const number = (recordings.get(node.id)?.number ?? 0) + 1;
  node.state.collecting = { number, request, reports: new Map() };
  recordState(node, { initiator: node.id, number });
};

const collect = (node: Node, from: NodeId, number: number, amount: number): void => {
  const { collecting } = node.state;
  if (collecting?.number !== number) return;
  const reports = withEntry(collecting.reports, from, amount);
  node.state.collecting = { ...collecting, reports };
  const needed = node.peers.length + 1;
  if (reports.size < needed) return note(node, 'await-reports', { have: reports.size, needed });
  const total = sum(reports.values());
  node.state.collecting = null;
  node.state.total = total;
  node.reply(collecting.request, found(String(total)));
  note(node, 'completed', { total });
};

const sendTransfer = (node: Node, to: NodeId, amount: number): void => {
  node.state.balance -= amount;
  node.state.transfersSent += 1;
  const id = `${node.id}.${node.state.transfersSent}`;
  send(node, to, { type: 'transfer', id, amount });
  note(node, 'sent', { id, amount, peer: to });
};

const transfer = (node: Node, to: NodeId, amount: number): OperationOutcome => {
  if (!node.peers.includes(to))
    return failed(`the recipient must be another server, such as ${node.peers[0]}`);
  if (!Number.isInteger(amount) || amount <= 0)
    return failed('the amount must be a positive whole number');
  if (amount > node.state.balance) return failed(`the balance is only $${node.state.balance}`);
  sendTransfer(node, to, amount);
  return done;
};

const scheduleTransfer = (node: Node): void => {
  const { transferInterval } = node.parameters;
  if (transferInterval > 0)
    node.setTimer('transferDue', [ms(1), Math.max(ms(1), 2 * transferInterval)]);
};

/** A bank branch that transfers money and takes part in snapshots. */
export const snapshotNode = defineNode<Types>({
  id: 'snapshot',
  updates: 'immutable',
  serves: ['snapshot()', 'transfer(key+value)'],
  initialState: ({ durable, incarnation }) => ({
    ...(incarnation === 0 &&
      durable?.initialTransfers && { initialTransfers: durable.initialTransfers }),
    balance: OPENING_BALANCE,
    transfersSent: 0,
    recordings: new Map(),
    collecting: null,
    total: null,
    unsentMarkers: [],
    requests: new Map(),
    channels: noChannels,
  }),
  durable: ['balance', 'transfersSent', 'recordings', 'requests'],
  start(node) {
    for (const { to, amount } of node.state.initialTransfers ?? []) sendTransfer(node, to, amount);
    scheduleTransfer(node);
  },
  states: overChannels<Types>(['transfer', 'marker', 'report'], {
    running: {
      marker: onMarker,
      transfer: onTransfer,
      report: (node, { from, message }) => collect(node, from, message.number, message.amount),
      request(node, { message: { operation, request } }) {
        if (request.sequence <= (node.state.requests.get(request.client) ?? 0)) return;
        node.state.requests = withEntry(node.state.requests, request.client, request.sequence);
        if (operation.kind === 'transfer(key+value)')
          node.reply(request, transfer(node, operation.key, Number(operation.value)));
        else initiate(node, request);
      },
      transferDue(node) {
        transfer(node, node.pick(node.peers), node.pick(RANDOM_AMOUNTS));
        scheduleTransfer(node);
      },
      markersDue(node) {
        for (const id of node.state.unsentMarkers) sendMarkers(node, id);
        node.state.unsentMarkers = [];
      },
    },
  }),
});

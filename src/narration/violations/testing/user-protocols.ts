/** Two stores as a user might write them. Both acknowledge a write before they replicate it. */
import { defineProtocol, done, found, operationIdOf, type RequestId } from '../../../kit/index.ts';

type Snapshot = { epoch: number; data: Record<string, string> };
type Entry = { request: RequestId; key: string; value: string };

const HEARTBEAT_MICROS = 100_000;
const SILENCE_MICROS = 350_000;

/** A pair whose standby takes over after a silence. It names its store, which is a plain object. */
export const failoverProtocol = defineProtocol<{
  state: Snapshot;
  message: Snapshot & { type: 'heartbeat' };
  timer: 'beat' | 'silence';
  role: 'standby' | 'active';
}>({
  id: 'failover',
  cluster: { sizes: { choices: [2], minimum: 2, maximum: 2 } },
  initialState: () => ({ epoch: 0, data: {} }),
  durable: ['epoch', 'data'],
  replicas: { fields: ['data'] },
  start: (node) =>
    node.setTimer('silence', node.id === 'n1' && node.state.epoch === 0 ? 1 : SILENCE_MICROS),
  states: {
    standby: {
      heartbeat(node, { message: { data, epoch } }) {
        Object.assign(node.state, { data, epoch });
        node.setTimer('silence', SILENCE_MICROS);
      },
      silence: [
        (node) => {
          node.state.epoch += 1;
          node.setTimer('beat', 1);
          node.become('active');
        },
        { active: 'takes over' },
      ],
      request: (node, { message }) => node.redirect(message.request, node.peers),
    },
    active: {
      beat(node) {
        node.broadcast({ type: 'heartbeat', epoch: node.state.epoch, data: node.state.data });
        node.setTimer('beat', HEARTBEAT_MICROS);
      },
      heartbeat: [
        (node, { message }) => {
          const lead = message.epoch - node.state.epoch;
          if (lead > 0 || (lead === 0 && node.id === 'n2')) node.become('standby');
        },
        { standby: 'steps down' },
      ],
      request(node, { message: { operation, request } }) {
        if (operation.kind === 'put') node.state.data[operation.key] = operation.value;
        node.reply(
          request,
          operation.kind === 'get' ? found(node.state.data[operation.key]) : done,
        );
      },
    },
  },
});

/** A register with a fixed primary and a journal of its writes. It declares no `replicas`. */
export const journalProtocol = defineProtocol<{
  state: { values: Record<string, string>; log: Entry[] };
  message: Entry & { type: 'update' };
}>({
  id: 'journal',
  initialState: () => ({ values: {}, log: [] }),
  durable: ['values', 'log'],
  states: {
    running: {
      request(node, { message: { operation, request } }) {
        const { log, values } = node.state;
        if (operation.kind === 'get') return node.reply(request, found(values[operation.key]));
        if (node.id !== 'n1') return node.redirect(request, ['n1']);
        const isNew = log.every((entry) => operationIdOf(entry.request) !== operationIdOf(request));
        if (operation.kind === 'put' && isNew) {
          const { key, value } = operation;
          log.push({ request, key, value });
          values[key] = value;
          node.broadcast({ type: 'update', request, key, value });
        }
        node.reply(request, done);
      },
      update({ state }, { message: { key, request, value } }) {
        state.log.push({ request, key, value });
        state.values[key] = value;
      },
    },
  },
});

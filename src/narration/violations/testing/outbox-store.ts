import {
  commandEntry,
  defineProtocol,
  done,
  found,
  logData,
  type Protocol,
  type ReplicaData,
  type RequestId,
  seconds,
} from '../../../kit/index.ts';

type Entry = { origin: RequestId; key: string; value: string };
type State = { values: Record<string, string>; log: Entry[]; outbox: Entry[] };

const apply = ({ log, values }: State, { key, origin, value }: Entry): void => {
  log.push({ origin, key, value });
  values[key] = value;
};

/** Defines a user's store that declares its log, but keeps an acknowledged write in an outbox for a second. */
export const defineOutboxStore = (declared: Pick<ReplicaData, 'queued'>): Protocol =>
  defineProtocol<{ state: State; message: Entry & { type: 'update' }; timer: 'flush' }>({
    id: 'outbox-store',
    initialState: () => ({ values: {}, log: [], outbox: [] }),
    durable: ['values', 'log', 'outbox'],
    replicas: {
      fields: ['values'],
      data: ({ context }) => {
        const { log }: State = Object(context);
        return [
          logData<Entry>({
            length: log.length,
            committedLength: log.length,
            entryAt: (index) => log[index - 1],
            describe: ({ key, origin, value }) =>
              commandEntry(`${key}=${value}`, {
                request: origin,
                operation: { kind: 'put', key, value },
              }),
            ...declared,
          }),
        ];
      },
    },
    states: {
      running: {
        request(node, { message: { operation, request } }) {
          if (operation.kind === 'get')
            return node.reply(request, found(node.state.values[operation.key]));
          if (operation.kind === 'put')
            node.state.outbox.push({ origin: request, key: operation.key, value: operation.value });
          node.setTimer('flush', seconds(1));
          node.reply(request, done);
        },
        flush(node) {
          for (const entry of node.state.outbox.splice(0)) {
            apply(node.state, entry);
            node.broadcast({ type: 'update', ...entry });
          }
        },
        update: ({ state }, { message }) => apply(state, message),
      },
    },
  });

/** Stores as a student might write them, drawn from a seed. Any server acknowledges a write at once. */

import { defineProtocol, done, found, type Protocol } from '../../../kit/index.ts';
import { pick, split } from '../../../sim/data/random.ts';
import { milliseconds } from '../../../sim/data/time.ts';

const CHOICES = {
  /** The variable that holds the store, and its form. A `log` is scanned by each read. */
  store: ['values', 'values', 'data', 'map', 'versions', 'log'],
  /** Which of two values a server keeps: the one that arrives last, or the later or the earlier by its clock. */
  winner: ['last arrival', 'newest', 'newest', 'oldest'],
  broadcasts: [true, true, false],
  /** Whether a server regularly sends all that it has. */
  repairs: [true, false],
  hasDisk: [true, false],
  declaresReplicas: [true, false],
  /** A variable that no read returns. An `outbox` is emptied into the store, and a `stuck outbox` never is. */
  spare: ['none', 'none', 'lastRequest', 'audit', 'outbox', 'stuck outbox'],
  isSpareOnDisk: [true, false],
} as const;

/** The choices that make one store. */
export type NaiveStoreDesign = {
  readonly [Name in keyof typeof CHOICES]: (typeof CHOICES)[Name][number];
};

type Write = { key: string; value: string; time: number };
type State = {
  values?: Record<string, string>;
  data?: Record<string, string>;
  map?: Map<string, string>;
  versions?: Record<string, { value: string; time: number }>;
  log?: Write[];
  times: Record<string, number>;
  lastRequest: Write | null;
  audit: Map<string, string>;
  outbox: Write[];
};

/** Returns the design of a seed. */
export const generateStoreDesign = (seed: number): NaiveStoreDesign => {
  const entries = Object.entries(CHOICES).map(([name, choices], index) => [
    name,
    pick<unknown>(split(seed, index), choices),
  ]);
  const design = Object.fromEntries(entries) as NaiveStoreDesign; // one entry for each choice
  // Without an order among values, repair would swap them forever.
  return design.repairs && design.winner === 'last arrival'
    ? { ...design, winner: 'newest' }
    : design;
};

/** Returns the value that a read of a server's variables or disk gives, or null. */
export const readNaiveStoreValue = (variables: unknown, key: string): string | null => {
  const { data, log, map, values, versions }: Partial<State> = Object(variables);
  const logged = log?.findLast((write) => write.key === key);
  return (values ?? data)?.[key] ?? map?.get(key) ?? (versions?.[key] ?? logged)?.value ?? null;
};

const apply = ({ winner }: NaiveStoreDesign, state: State, { key, time, value }: Write): void => {
  const known = state.times[key];
  const wins =
    winner === 'last arrival' || (winner === 'newest' ? time > (known ?? 0) : time < (known ?? 0));
  if (known !== undefined && !wins) return;
  state.times[key] = time;
  if (state.values) state.values[key] = value;
  if (state.data) state.data[key] = value;
  if (state.versions) state.versions[key] = { value, time };
  state.map?.set(key, value);
  state.log?.push({ key, value, time });
};

const GOSSIP_MICROS = milliseconds(300);
const FLUSH_MICROS = milliseconds(200);

/** Defines the store of a design. */
export const defineNaiveStore = (design: NaiveStoreDesign): Protocol => {
  const { broadcasts, declaresReplicas, hasDisk, isSpareOnDisk, repairs, spare, store } = design;
  const empty = () => (store === 'map' ? new Map() : store === 'log' ? [] : {});
  return defineProtocol<{
    state: State;
    message: { type: 'update'; writes: Write[] };
    timer: 'gossip' | 'flush';
  }>({
    id: 'naive-store',
    initialState: () => ({
      [store]: empty(),
      times: {},
      lastRequest: null,
      audit: new Map(),
      outbox: [],
    }),
    durable: [
      ...(hasDisk ? ([store, 'times'] as const) : []),
      ...(isSpareOnDisk ? (['lastRequest', 'audit', 'outbox'] as const) : []),
    ],
    ...(declaresReplicas && { replicas: { fields: [store] } }),
    start(node) {
      if (repairs) node.setTimer('gossip', GOSSIP_MICROS);
      if (spare === 'outbox') node.setTimer('flush', FLUSH_MICROS);
    },
    states: {
      running: {
        request(node, { message: { operation, request } }) {
          const { state } = node;
          if (operation.kind === 'get')
            return node.reply(request, found(readNaiveStoreValue(state, operation.key)));
          if (operation.kind !== 'put') return;
          const write = { key: operation.key, value: operation.value, time: node.now };
          node.reply(request, done);
          if (spare === 'lastRequest') state.lastRequest = write;
          if (spare === 'audit') state.audit.set(write.key, write.value);
          if (spare === 'outbox') node.setTimer('flush', FLUSH_MICROS);
          if (spare.endsWith('outbox')) return void state.outbox.push(write);
          apply(design, state, write);
          if (broadcasts) node.broadcast({ type: 'update', writes: [write] });
        },
        flush(node) {
          const writes = node.state.outbox.splice(0).map((write) => ({ ...write }));
          for (const write of writes) apply(design, node.state, write);
          if (broadcasts && writes.length > 0) node.broadcast({ type: 'update', writes });
        },
        gossip(node) {
          const writes = Object.entries(node.state.times).flatMap(([key, time]) => {
            const value = readNaiveStoreValue(node.state, key);
            return value === null ? [] : { key, value, time };
          });
          if (writes.length > 0) node.broadcast({ type: 'update', writes });
          node.setTimer('gossip', GOSSIP_MICROS);
        },
        update({ state }, { message }) {
          for (const write of message.writes) apply(design, state, write);
        },
      },
    },
  });
};

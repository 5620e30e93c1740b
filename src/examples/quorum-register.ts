// A server as handlers: a register on majority quorums, after ABD. Its specification supplies clients and checks.
import {
  defineProtocol,
  done,
  found,
  majorityOf,
  type NodeContext,
  type NodeId,
  type OneOf,
  operationIdOf,
  type RequestId,
  type WithDefaults,
} from 'quorate';

const id = 'quorum-register';

/** Versions are ordered by their counter, and then by the operation that wrote them. */
type Version = { counter: number; writer: string; value: string | null };
type Pending = {
  request: RequestId;
  key: string;
  /** The value to write, or null for a read. */
  value: string | null;
  phase: 'query' | 'store';
  latest: Version;
  replied: Set<NodeId>;
};
type Types = {
  state: { values: Map<string, Version>; pending: Map<string, Pending>; seen: Set<string> };
  message: OneOf<
    'type',
    {
      query: { name: string; key: string };
      version: { name: string; version: Version };
      store: { name: string; key: string; version: Version };
      stored: { name: string };
    }
  >;
};
type Node = NodeContext<WithDefaults<Types>>;

const UNWRITTEN: Version = { counter: 0, writer: '', value: null };

const newer = (a: Version, b: Version): Version =>
  a.counter > b.counter || (a.counter === b.counter && a.writer >= b.writer) ? a : b;
const read = (node: Node, key: string): Version => node.state.values.get(key) ?? UNWRITTEN;
const store = (node: Node, key: string, version: Version): void => {
  node.state.values.set(key, newer(read(node, key), version));
};
const hasQuorum = (node: Node, { replied }: Pending): boolean =>
  replied.size >= majorityOf(node.peers.length + 1);

export default defineProtocol<Types>({
  id,
  specification: 'register',
  // A write that was retried at another server could take effect twice.
  clients: { settings: () => ({ attempts: 1 }) },
  initialState: () => ({ values: new Map(), pending: new Map(), seen: new Set() }),
  durable: ['values', 'seen'],
  states: {
    running: {
      // Phase 1: learn the latest version from a majority.
      request(node, { message: { operation, request } }) {
        const name = operationIdOf(request);
        if (!('key' in operation) || node.state.seen.has(name)) return;
        const { key } = operation;
        const value = operation.kind === 'put' ? operation.value : null;
        node.state.seen.add(name);
        node.state.pending.set(name, {
          request,
          key,
          value,
          phase: 'query',
          latest: read(node, key),
          replied: new Set([node.id]),
        });
        node.broadcast({ type: 'query', name, key });
      },
      query(node, { from, message: { key, name } }) {
        node.send(from, { type: 'version', name, version: read(node, key) });
      },
      // Phase 2: store a version on a majority. A read does so too, or a later read could return an older value.
      version(node, { from, message: { name, version } }) {
        const pending = node.state.pending.get(name);
        if (pending?.phase !== 'query') return;
        pending.latest = newer(pending.latest, version);
        pending.replied.add(from);
        if (!hasQuorum(node, pending)) return;
        const { key, latest, value } = pending;
        if (value !== null) pending.latest = { counter: latest.counter + 1, writer: name, value };
        pending.phase = 'store';
        pending.replied = new Set([node.id]);
        store(node, key, pending.latest);
        node.broadcast({ type: 'store', name, key, version: pending.latest });
      },
      store(node, { from, message: { key, name, version } }) {
        store(node, key, version);
        node.send(from, { type: 'stored', name });
      },
      stored(node, { from, message: { name } }) {
        const pending = node.state.pending.get(name);
        pending?.replied.add(from);
        if (pending === undefined || !hasQuorum(node, pending)) return;
        node.state.pending.delete(name);
        node.reply(pending.request, pending.value === null ? found(pending.latest.value) : done);
      },
    },
  },
});

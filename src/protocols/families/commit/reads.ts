import {
  defineNotes,
  describeObstacles,
  explainClientWait,
  found,
  type MessageStyle,
  type NodeContext,
  type NodeId,
  type NodeState,
  type NodeTypes,
  type RequestDelivered,
  type RequestId,
  type Surroundings,
  type Wait,
  withEntry,
  withoutEntry,
} from '../../../kit/internal.ts';
import { type About, nameOf } from './note-parts.ts';
import { shardOf, type TransactionId } from './transactions.ts';

/** A client's read of one key. A server forwards it to the key's shard, which replies to the client. */
export interface Read {
  readonly type: 'read';
  readonly request: RequestId;
  readonly key: string;
}

/** The volatile state that reads need. */
export interface ReadState {
  /** The reads that wait for a lock, by client. */
  waitingReads: ReadonlyMap<NodeId, Read>;
}

/** How reads see a protocol's state. */
export interface Shard<State> {
  /** The servers that store keys, in ID order. */
  readonly servers: (state: State) => readonly NodeId[];
  /** The last committed value of a key. */
  readonly value: (state: State, key: string) => string | undefined;
  /** The undecided transaction that has locked a key. */
  readonly lockHolder: (state: State, key: string) => TransactionId | undefined;
}

type ReadingNode<State> = Pick<NodeContext<NodeTypes>, 'id' | 'reply'> &
  Parameters<typeof note>[0] & {
    readonly state: State;
    send(to: NodeId, message: Read): void;
  };

const readOf = ({ key, request }: Read): string => `${request.client}’s read of ${key}`;

const note = defineNotes({
  'forward-read': {
    text: (data: Read & { to: NodeId }) =>
      `forwards ${readOf(data)} to ${data.to}, which stores that key`,
  },
  'delay-read': {
    outcome: 'blocked',
    label: ({ key }: Read) => `read ${key} waits`,
    text: (data: Read & About) =>
      `cannot answer ${readOf(data)} yet. Transaction ${nameOf(data)} has locked ${data.key}, and the value depends on whether it commits`,
  },
  'answer-read': { text: (data: Read) => `answers ${readOf(data)}, which is not locked` },
  'resume-read': { text: (data: Read) => `answers ${readOf(data)}, now that the lock is released` },
});

/** Returns the handlers for reads, which return committed values and wait for write locks. */
export const shardReads = <State extends ReadState>(shard: Shard<Readonly<State>>) => {
  type Node = ReadingNode<State>;
  const reply = (node: Node, { key, request }: Read): void =>
    node.reply(request, found(shard.value(node.state, key) ?? null));

  const onRead = (node: Node, { message: read }: { readonly message: Read }): void => {
    const { state } = node;
    const { client, sequence } = read.request;
    const to = shardOf(read.key, shard.servers(state));
    if (to !== node.id) {
      note(node, 'forward-read', { ...read, to });
      node.send(to, read);
      return;
    }
    const transaction = shard.lockHolder(state, read.key);
    if (transaction === undefined) {
      note(node, 'answer-read', read);
      reply(node, read);
    } else if ((state.waitingReads.get(client)?.request.sequence ?? 0) < sequence) {
      note(node, 'delay-read', { ...read, transaction });
      state.waitingReads = withEntry(state.waitingReads, client, read);
    }
  };

  return {
    onRead,
    /** Wraps the handler of transactions so that it also serves reads. */
    orRequest:
      <Own extends Node>(onTransaction: (node: Own, event: RequestDelivered) => void) =>
      (node: Own, event: RequestDelivered): void => {
        const { operation, request } = event.message;
        if (operation.kind !== 'get') onTransaction(node, event);
        else onRead(node, { message: { type: 'read', request, key: operation.key } });
      },
    /** Answers the waiting reads whose keys are no longer locked. Call it after every step. */
    resume: (node: Node): void => {
      const { state } = node;
      for (const [client, read] of state.waitingReads) {
        if (shard.lockHolder(state, read.key) !== undefined) continue;
        note(node, 'resume-read', read);
        reply(node, read);
        state.waitingReads = withoutEntry(state.waitingReads, client);
      }
    },
  };
};

/** Explains why a read that a client sent to this server has no reply. Empty if no client is asking about one. */
export const explainRead = <State>(
  shard: Shard<State>,
  of: (state: NodeState) => State,
  server: State,
  around: Surroundings,
): readonly Wait[] => {
  if (around.request?.operation.kind !== 'get') return [];
  const { client, operation } = around.request;
  const { key } = operation;
  const home = shardOf(key, shard.servers(server));
  const question = `Why can ${client} not read ${key}?`;
  const state = around.stateOf(home);
  const isReachable = home === around.id || around.reach(home) === 'open';
  const transaction = state && isReachable ? shard.lockHolder(of(state), key) : undefined;
  const reason =
    transaction === undefined
      ? `only ${home} stores ${key}, and ${describeObstacles([home], around)}`
      : `transaction ${nameOf({ transaction })} has locked ${key}, and ${home} does not know whether it commits`;
  return [explainClientWait(client, question, reason)];
};

/** Labels a forwarded read. */
export const readStyle = ({ key }: Read): MessageStyle => ['data', `READ ${key}`];

/** The pseudocode of reads. */
export const readsAlgorithm = `
on get(key) from a client, or READ(key)  @on request:get read
  if another server stores key then send it READ(key); return  @note forward-read
  wait while an undecided transaction has locked key  @note delay-read
  reply to the client with key's committed value  @note answer-read resume-read
`;

import {
  commandText,
  type EventOf,
  emptyStore,
  inNodeOrder,
  type KeyValueOperation,
  type Micros,
  type NodeContext,
  type NodeId,
  type OperationResult,
  type RequestId,
  type ServerState,
  type StartInput,
  type Store,
} from '../../../kit/internal.ts';
import type {
  RaftDurable,
  RaftEntry,
  RaftMessage,
  RaftServer,
} from '../../raft/algorithm/embedded.ts';
import type { MultiRaftParameters, RuleId } from '../paper.ts';
import { findRoute, initialRoutes, type KeyRange, positionOf, type Route } from './ranges.ts';

/** The operations on a single key. */
export const keyOperations = ['put', 'get', 'cas', 'append', 'delete'] as const;
export type KeyOperation = Extract<KeyValueOperation, { kind: (typeof keyOperations)[number] }>;

/** A request on its way to a group, or in its log. */
export interface Proposal {
  readonly operation: KeyOperation | { readonly kind: 'split'; readonly key: string };
  /** Null for an automatic split. */
  readonly request: RequestId | null;
  /** The server that received the request from the client. */
  readonly gateway: NodeId;
}

/** Raft replicates the proposal without interpreting it. A new leader's no-op has none. */
export interface Entry extends RaftEntry {
  readonly proposal?: Proposal & { readonly proposer: NodeId };
}

/** The state machine of one replica. */
export interface Shard {
  readonly range: KeyRange;
  readonly store: Store;
  readonly applied: number;
  readonly splits: number;
  /** The number of requests executed since the last split. */
  readonly load: number;
}

/** A Raft message within one group. */
export interface Envelope {
  readonly group: string;
  readonly message: RaftMessage;
}

/** A replica's answer to a gateway. A rejection carries a better route if the replica knows one. */
export type Response = Readonly<
  { request: RequestId; gateway: NodeId; group: string } & (
    | { type: 'result'; result: OperationResult }
    | { type: 'rejected'; reason: 'wrong range' | 'not leader'; route: Route | null }
  )
>;

export type Message =
  | Readonly<{ type: 'raft' } & Envelope>
  | Readonly<{ type: 'heartbeats'; envelopes: readonly Envelope[] }>
  | Readonly<{ type: 'forward'; group: string; proposal: Proposal }>
  /** Sent only if splits bypass the log. */
  | Readonly<{ type: 'split'; group: string; key: string }>
  | Response;

/** A request that the gateway has forwarded. */
export interface Forwarded {
  readonly proposal: Proposal & { readonly request: RequestId };
  readonly route: Route;
  readonly attempts: number;
  readonly retryAtMicros: Micros;
}

interface State {
  // By group, for the groups of which this server is a member.
  rafts: ReadonlyMap<string, RaftServer>;
  electionDeadlines: ReadonlyMap<string, Micros>;
  /** Raft's persistent state; null before its first write. */
  disks: ReadonlyMap<string, RaftDurable | null>;
  shards: ReadonlyMap<string, Shard>;

  routes: readonly Route[];
  /** By client. */
  forwarded: ReadonlyMap<NodeId, Forwarded>;
}

/** The types of a Multi-Raft node. */
export interface MultiRaft {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'tick' | 'electionTimeout';
  readonly parameters: MultiRaftParameters;
  readonly rule: RuleId;
  readonly role: 'running';
  readonly durable: 'disks' | 'shards';
}
export type Node = NodeContext<MultiRaft>;
export type Server = ServerState<MultiRaft>;
export type On<Type extends Message['type'] | 'request'> = EventOf<MultiRaft, Type>;

/** Returns the state machine of a new group. */
export const createShard = (range: KeyRange, store: Store): Shard => ({
  range,
  store,
  applied: 0,
  splits: 0,
  load: 0,
});

/** Returns the state of a server with an empty disk. */
export const initialState = ({ id, parameters, peers }: StartInput<MultiRaft>): State => {
  const routes = initialRoutes(parameters, inNodeOrder([id, ...peers]));
  const hosted = routes.filter(({ range }) => range.members.includes(id));
  return {
    rafts: new Map(),
    electionDeadlines: new Map(),
    disks: new Map(),
    shards: new Map(hosted.map(({ range }) => [range.group, createShard(range, emptyStore)])),
    routes,
    forwarded: new Map(),
  };
};

/** Returns the groups that a server believes it leads. */
export const groupsLedBy = ({ rafts }: Server): readonly string[] =>
  [...rafts].filter(([, { role }]) => role === 'leader').map(([group]) => group);

/** Returns the server's cached route for a key. */
export const routeFor = ({ routes, self }: Server, key: string): Route =>
  findRoute(routes, positionOf(self.parameters, key));

/** Formats a proposal as `x=7` or `split at m`, and its absence as `no-op`. */
export const formatProposal = (proposal: Proposal | undefined): string => {
  if (proposal === undefined) return 'no-op';
  const { operation } = proposal;
  return operation.kind === 'split' ? `split at ${operation.key}` : commandText(operation);
};

import {
  type ActionNode,
  type EventOf,
  emptyStore,
  type GuardNode,
  majorityOf,
  type NodeId,
  type ReadOrWrite,
  type RequestId,
  type ServerState,
  SharedList,
  type StartInput,
  type Store,
  type WriteOperation,
} from '../../../kit/internal.ts';
import type { RuleId, ZabParameters } from '../paper.ts';
import { type History, lastZxid, type Transaction, type Zxid } from './history.ts';

/** A candidate, with its current epoch and last zxid. */
export interface Vote {
  readonly leader: NodeId;
  readonly epoch: number;
  readonly zxid: Zxid;
}

/** A follower's reply to NEWEPOCH. */
type EpochAck = {
  readonly currentEpoch: number;
  readonly history: History;
  /** False if the follower promised this epoch to another prospective leader. It may join, but does not count in discovery. */
  readonly isPromise: boolean;
};

type Role = 'looking' | 'following' | 'leading';
type InEpoch<Type extends string, Fields = object> = Readonly<
  { type: Type; epoch: number } & Fields
>;
/** A prefix of the leader's history. */
type Prefix = { length: number; zxid: Zxid };
/** The transactions that follow the first `after` of the leader's history. */
type Suffix = { after: number; transactions: readonly Transaction[] };

export type Message =
  | Readonly<{ type: 'notification'; round: number; vote: Vote; role: Role }>
  | InEpoch<'cepoch'>
  | InEpoch<'newEpoch'>
  | InEpoch<'ackEpoch', EpochAck>
  | InEpoch<'newLeader', Suffix & { truncates: boolean }>
  | InEpoch<'ackLeader', Prefix>
  | InEpoch<'commitLeader', Prefix>
  | InEpoch<'propose', Suffix>
  | InEpoch<'ack', Prefix>
  | InEpoch<'commit', Prefix>
  | InEpoch<'ping', { length: number; committed: number }>
  | InEpoch<'pong', { length: number; isBehind: boolean }>
  | InEpoch<'forward', { request: RequestId; operation: WriteOperation }>
  | InEpoch<'sync', { request: RequestId }>
  | InEpoch<'synced', Prefix & { request: RequestId }>;

interface PendingRequest {
  readonly request: RequestId;
  readonly operation: ReadOrWrite;
  /** The number of transactions to deliver before a read; null until the leader has answered its sync. */
  readonly readAfter: number | null;
}

interface State {
  /** The last NEWEPOCH acknowledged (f.p), and its sender. */
  acceptedEpoch: number;
  promisedTo: NodeId | null;
  /** The last NEWLEADER acknowledged (f.a). */
  currentEpoch: number;
  history: History;

  /** Discovery has two steps: `connecting` until the new epoch is known, then `discovery`. */
  phase: 'election' | 'connecting' | 'discovery' | 'synchronisation' | 'broadcast';
  delivered: number;
  store: Store;
  pending: readonly PendingRequest[];

  round: number;
  /** After the election, this names the server's leader. */
  vote: Vote;
  /** The servers known to share the vote in this round. */
  supporters: readonly NodeId[];

  // On the leader. The maps include its own entry.
  reportedEpochs: ReadonlyMap<NodeId, number>;
  epochAcks: ReadonlyMap<NodeId, EpochAck>;
  /** The length of history that each synchronised server has acknowledged. */
  acknowledged: ReadonlyMap<NodeId, number>;
  heard: readonly NodeId[];
  /** The state after all proposals, including uncommitted ones. */
  proposedStore: Store;
}

/** The types of a Zab node. */
export interface Zab {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'tick' | 'finalize' | 'syncTimeout';
  readonly parameters: ZabParameters;
  readonly rule: RuleId;
  readonly role: Role;
  readonly durable: 'acceptedEpoch' | 'promisedTo' | 'currentEpoch' | 'history';
}
export type Node = ActionNode<Zab>;
/** A guard's view of a node. It can neither change the state nor send. */
export type View = GuardNode<Zab>;
export type Server = ServerState<Zab>;
export type On<Type extends Message['type'] | 'request'> = EventOf<Zab, Type>;

/** The variables that every election resets. */
export const electionDefaults = {
  phase: 'election',
  pending: [],
  supporters: [],
  reportedEpochs: new Map(),
  epochAcks: new Map(),
  acknowledged: new Map(),
  heard: [],
  proposedStore: emptyStore,
} satisfies Partial<State>;

/** Returns the state of a server with an empty disk. */
export const initialState = ({ id }: StartInput<Zab>): State => ({
  acceptedEpoch: 0,
  promisedTo: null,
  currentEpoch: 0,
  history: SharedList.of(),
  delivered: 0,
  store: emptyStore,
  round: 0,
  vote: { leader: id, epoch: 0, zxid: { epoch: 0, counter: 0 } },
  ...electionDefaults,
});

/** Returns the number of servers that each phase needs. */
export const quorumSize = ({ self }: Server): number =>
  self.rules['zab/majority'] === false ? 1 : majorityOf(self.peers.length + 1);

/** Returns the message fields that identify a prefix of the server's history. */
export const prefixOf = ({ acceptedEpoch, history }: Server, length = history.length) => ({
  epoch: acceptedEpoch,
  length,
  zxid: lastZxid(history, length),
});

/** Returns whether a quorum has acknowledged the server's NEWLEADER. */
export const isEstablished = ({ phase, role }: Server): boolean =>
  role === 'leading' && phase === 'broadcast';

import type { Operation, OperationOutcome } from '../clients/operation.ts';
import type { NodeId, RequestId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import { InvariantError } from '../scenario/errors.ts';
import type { WireMessage } from './effect.ts';

/** A client's request to a server. A retry carries the same `request`. */
export interface RequestMessage {
  readonly type: 'request';
  readonly request: RequestId;
  readonly operation: Operation;
  /** The last token that the client received, if any. */
  readonly token?: unknown;
}

/** A server's reply to a client. */
export interface ReplyMessage {
  readonly type: 'reply';
  readonly request: RequestId;
  readonly outcome: OperationOutcome;
  /**
   * Opaque data that the client includes in its next request, such as what its session has seen or
   * a key's version (`ClientSettings.tokens`).
   */
  readonly token?: unknown;
}

/** Whether a message is a client's request, and not a server's own message of that type. */
export const isRequest = (message: WireMessage): message is RequestMessage =>
  message.type === 'request' && 'operation' in message;

/** Whether a message is a reply to a client, and not a server's own message of that type. */
export const isReply = (message: WireMessage): message is ReplyMessage =>
  message.type === 'reply' && 'outcome' in message;

/** Returns the error for a server's own message of the type `request` or `reply`. */
export const reservedTypeError = (type: string): InvariantError =>
  new InvariantError(
    `The message type "${type}" is reserved for clients. Give your message another type.`,
  );

/** Fields of every event. `now` is the node's local clock; `random` is 32 bits from its seeded stream. */
export interface EventBase {
  readonly now: Micros;
  readonly random: number;
}

/** A message's arrival; its event type is the message's type. */
export type Delivered<Message extends WireMessage> = Message extends WireMessage
  ? EventBase & {
      readonly type: Message['type'];
      readonly from: NodeId;
      readonly message: Message;
    }
  : never;

/** A timer's expiry; its event type is the timer's name. */
export type TimerFired<Timer extends string> = Timer extends string
  ? EventBase & { readonly type: Timer }
  : never;

/** The event that delivers a client's request to a server. */
export type RequestDelivered = Delivered<RequestMessage>;

/** Sets a running node's Byzantine mode; null makes it honest again. */
export type BehaviourSet = EventBase & {
  readonly type: 'behaviourSet';
  readonly behaviour: string | null;
};

/** Tells a process to perform a named event: a send, or a local event if there are no receivers. */
export type ProcessEvent = EventBase & {
  readonly type: 'processEvent';
  readonly name: string;
  readonly receivers: readonly NodeId[];
};

/** Notifies a running server that a server has been added or removed. */
export type PeersChanged = EventBase & {
  readonly type: 'peersChanged';
  readonly peers: readonly NodeId[];
};

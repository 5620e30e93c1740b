import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { Skip } from '../../sim/clients/placed.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';

/** The parts of a wait, in the order in which a sentence lists them. */
export const WAIT_CATEGORIES = ['client', 'servers', 'disk', 'queued', 'timer', 'other'] as const;

export type WaitCategory = (typeof WAIT_CATEGORIES)[number];

/**
 * What happened during one step of a wait. `other` is the time spent waiting for an event that the request did not
 * cause.
 */
export type CriticalPathActivity =
  | { readonly kind: 'client' | 'servers'; readonly message: MessageId }
  | { readonly kind: 'disk' | 'other' }
  | { readonly kind: 'queued'; readonly reason: 'busy' | 'paused' | 'held' }
  | {
      readonly kind: 'timer';
      readonly timer: string;
      /** The servers that a client asked when its timer fired. */
      readonly asked: readonly NodeId[];
    };

/**
 * One interval of a critical path: the chain of events that led to the reply. For a message, `node` is its receiver.
 */
export type CriticalPathStep = CriticalPathActivity & {
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  readonly node: NodeId;
};

/** Where a critical path begins, if not at its own request. */
export type CriticalPathOrigin = {
  readonly node: NodeId;
  /** The other request to which the path leads back, if any. */
  readonly request: Pick<OperationRecord, 'id' | 'client' | 'operation'> | null;
} & (
  | { readonly kind: 'request' | 'message' | 'disk' | 'start' }
  | {
      readonly kind: 'action' /** Set if the path waited only for the node to resume. */;
      readonly isResume?: true;
    }
  | { readonly kind: 'timer'; readonly timer: string; readonly isForced: boolean }
);

/** A message that belongs to a request or to its critical path. */
export interface MessageDuringWait {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly label: string;
  /**
   * The message's part in the wait. `critical` is on the critical path. `counted` is another answer that a quorum
   * counted, or the message that it answered. `late` is an answer that came after the quorum was complete.
   */
  readonly role: 'critical' | 'counted' | 'late' | 'other';
  readonly status: 'delivered' | 'lost' | 'in-flight';
  readonly fromMicros: Micros;
  /** When the message arrived or was lost, or the present time if it is still in flight. */
  readonly toMicros: Micros;
  /** The fraction of its link that the message had travelled by `toMicros`. */
  readonly progress: number;
  /** True if an action has delayed the message. */
  readonly isDelayed: boolean;
}

/** A quorum that completed on the way to the reply. */
export interface QuorumDuringWait {
  readonly node: NodeId;
  readonly atMicros: Micros;
  readonly members: readonly NodeId[];
  /** The number of servers in the quorum, and the total. A joint configuration has two such counts. */
  readonly counts: readonly { readonly have: number; readonly total: number }[];
}

/** An interval in which a node was down or paused. It may have begun before the request. */
export interface OutageDuringWait {
  readonly node: NodeId;
  readonly status: 'down' | 'paused';
  readonly fromMicros: Micros;
  /** The end of the outage, or null if it lasts beyond the diagram. */
  readonly toMicros: Micros | null;
}

/** The moment at which a server became the leader. */
export interface ElectionDuringWait {
  readonly node: NodeId;
  readonly atMicros: Micros;
  /** The protocol's name for its leader. */
  readonly role: string;
  /** True if the leader was elected by votes. False if it took over or was appointed. */
  readonly hasVotes: boolean;
}

/** The moment, after a write's reply, at which the write first reached a second region. */
export interface SecondRegionArrival {
  readonly node: NodeId;
  readonly atMicros: Micros;
  readonly region: string;
  /** The region that had the only copies until then. */
  readonly firstRegion: string;
  /** The message that brought the write there. It may belong to no request. */
  readonly message: MessageDuringWait | null;
}

/** What a client waited for, as far as the run's position shows. */
export interface RequestWaitBreakdown {
  readonly request: OperationRecord;
  readonly status: 'answered' | 'gave-up' | 'waiting' | 'crashed';
  readonly micros: Micros;
  /**
   * The critical path, covering the time from the request to its end without gaps. It is empty for an unanswered
   * request.
   */
  readonly steps: readonly CriticalPathStep[];
  /** The steps' total time by kind. */
  readonly parts: readonly { readonly kind: WaitCategory; readonly micros: Micros }[];
  /** The number of messages among the steps. */
  readonly messageDelays: number;
  readonly origin: CriticalPathOrigin | null;
  readonly messages: readonly MessageDuringWait[];
  readonly quorums: readonly QuorumDuringWait[];
  readonly outages: readonly OutageDuringWait[];
  readonly elections: readonly ElectionDuringWait[];
  /** The servers that a client in a cluster with regions skipped, which saved it a timeout. */
  readonly skips: readonly Skip[];
  readonly spread: SecondRegionArrival | null;
  /** The client, and then the other nodes in the order in which they took part. */
  readonly nodes: readonly { readonly id: NodeId; readonly region: string | null }[];
}

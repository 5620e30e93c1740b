import type { Operation } from '../clients/operation.ts';
import type { RequestId } from '../data/identifiers.ts';

/** A log entry, a block or a version. */
export interface ReplicaItem {
  /** Equal at two servers exactly if they hold the same item. */
  readonly id: string;
  /** The item as the figure shows it: `x=7`. */
  readonly label: string;
  /** Tells items with the same label apart: `term 2`. */
  readonly detail?: string;
}

/** A log entry or a block, with the client requests that it carries. */
export interface ReplicaEntry extends ReplicaItem {
  /** Replaces the label on its chip. */
  readonly shortLabel?: string | undefined;
  /** Tells its chip from another with the same write. Defaults to `detail`. */
  readonly version?: string;
  /** The term, ballot or view that colours its chip. By default its label does. */
  readonly epoch?: number;
  /** Set if its label colours it although it has an epoch. */
  readonly isColouredByLabel?: boolean;
  /** Set if it only fills its place, as a new leader’s no-op does. */
  readonly isNoOp?: boolean;
  /** Replaces the label in tables. */
  readonly longLabel?: string;
  /** Decides whether its chip is filled, where entries are committed out of order. */
  readonly isCommitted?: boolean;
  readonly commands?: readonly { readonly request: RequestId; readonly operation: Operation }[];
}

/** The writes that a server keeps outside the data by which it is compared. */
interface WithQueues {
  /** Lists the writes that it may still send or apply, so that Durability need not search its variables. */
  queued?(): readonly {
    readonly key: string;
    readonly value: string | null;
    readonly request?: string;
  }[];
}

/** A log or a chain. Two of them conflict if they have different entries at one index. */
export interface ReplicaLog<Entry = unknown> extends WithQueues {
  readonly kind: 'log' | 'chain';
  /** Names one of several logs. Only the servers that have it are compared. */
  readonly name?: string;
  /** The protocol's word for a position. Defaults to `index`, or `height` in a chain. */
  readonly axis?: string;
  readonly length: number;
  readonly committedLength: number;
  /** The length of the prefix that a snapshot has replaced. */
  readonly compactedLength?: number;
  /** Returns the entry at an index, counted from 1; undefined if it is compacted or missing. */
  entryAt(index: number): Entry | undefined;
  describe(entry: Entry): ReplicaEntry;
}

/** A version of a key. */
export interface ReplicaVersion extends ReplicaItem {
  /** The value without its key, or null for a tombstone. Its chip then reads `key=value`. */
  readonly value?: string | null;
  /** A tombstone, which equals having no version. */
  readonly isDeletion?: boolean;
  /** A state that is merged with its rivals, so that none of them is discarded. */
  readonly isMerged?: boolean;
  /** The request that wrote it, as an operation ID, if the protocol stores that. */
  readonly operation?: string;
}

/** The stored versions of each key. Two servers conflict if neither has seen the other's. */
export interface ReplicaVersions<Version = unknown> extends WithQueues {
  readonly kind: 'versions';
  readonly versions: ReadonlyMap<string, readonly Version[]>;
  /** Returns whether this server has stored or superseded another server's version. */
  hasSeen(version: Version, key: string): boolean;
  describe(version: Version, key: string): ReplicaVersion;
  /** Returns whether this server should store a key. Defaults to true. */
  isReplicaOf?(key: string): boolean;
}

/** Facts that a server learns once, such as a chosen value or a delivered message. Two servers conflict if they learn different values. */
export interface ReplicaDecisions extends WithQueues {
  readonly kind: 'decisions';
  /** Completes "The servers agree on": `the chosen value`. */
  readonly subject: string;
  /** The values by name, which completes "n1 has yet to learn". Null if the server still waits for one. */
  readonly decisions: ReadonlyMap<string, string | null>;
  /** Replaces `learn`: `deliver`. */
  readonly verb?: string;
  /** Set if a server need not learn the decisions that it does not list. */
  readonly isPartial?: boolean;
  /** For a server that keeps only its latest round's decisions. It is behind any server with a decision of a later round. */
  readonly round?: number;
}

/** The data by which a server is equal to, behind or in conflict with another. */
export type ReplicaData = ReplicaLog | ReplicaVersions | ReplicaDecisions;

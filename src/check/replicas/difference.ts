import type { NodeId } from '../../sim/data/identifiers.ts';

/** One server's part of the compared data. */
export interface Held<Data> {
  readonly id: NodeId;
  readonly data: Data;
}

/** Where replicas differ. `name` is that of the log, the key or the decision. */
export type ReplicaDifferencePosition =
  | {
      readonly kind: 'log' | 'chain';
      readonly name: string;
      readonly axis: string;
      readonly index: number;
    }
  | { readonly kind: 'versions'; readonly name: string }
  | { readonly kind: 'decisions'; readonly name: string; readonly verb: string };

/** Servers that hold the same items at a position. */
export interface AgreeingReplicas {
  readonly nodes: readonly NodeId[];
  readonly labels: readonly string[];
  /** The ID of the log entry or block. */
  readonly id?: string | undefined;
  readonly detail?: string | undefined;
}

/** Servers that hold incompatible items. In a log, the position is the first such index. */
export interface ReplicaConflict {
  readonly kind: 'conflict';
  readonly position: ReplicaDifferencePosition;
  readonly sides: readonly AgreeingReplicas[];
}

/** Servers that lack an item which others have, or only the news that it is committed. */
export interface Lag {
  readonly kind: 'behind';
  readonly position: ReplicaDifferencePosition;
  readonly nodes: readonly NodeId[];
  readonly lacks: 'item' | 'uncommitted item' | 'commit';
  readonly labels: readonly string[];
}

/** The differences in one log, key or decision, and all the servers that they put in conflict or behind. */
export interface ReplicaDifference {
  readonly conflict: ReplicaConflict | null;
  readonly lag: Lag | null;
  readonly conflicting: readonly NodeId[];
  readonly behind: readonly NodeId[];
  /** Those of `behind` that lack no entry, but only the news of a commit. */
  readonly uninformed?: readonly NodeId[];
}

/** Groups items by a key, the largest group first. */
export const groupBy = <Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[][] => {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups.values()].sort((one, other) => other.length - one.length);
};

/** Returns the IDs of servers. */
export const idsOf = (servers: readonly { readonly id: NodeId }[]): NodeId[] =>
  servers.map(({ id }) => id);

import type { LifelineStatus } from '../../narration/cluster.ts';
import { bisect } from '../../sim/data/bisect.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { NodeDescription } from '../../sim/protocol/descriptions.ts';

/** A period in which a node's appearance in the diagram is constant. */
export interface LifelineSegment {
  /** The index of the event that began the segment. */
  readonly fromEvent: number;
  readonly fromMicros: number;
  readonly status: LifelineStatus;
  readonly incarnation: number;
  /** The name of the node's machine state. */
  readonly state: string;
  readonly epoch: number | null;
  /** Determines the colour of a node without an epoch. */
  readonly tone: NodeDescription['tone'];
  readonly leads: boolean;
}

/** A node's appearance during a segment of its lifeline, without the segment's start. */
export type LifelineAppearance = Omit<LifelineSegment, 'fromEvent' | 'fromMicros'>;

const hasSameAppearance = (one: LifelineAppearance, other: LifelineAppearance): boolean =>
  one.status === other.status &&
  one.incarnation === other.incarnation &&
  one.state === other.state &&
  one.epoch === other.epoch &&
  one.tone === other.tone &&
  one.leads === other.leads;

/** The lifelines of all nodes, built incrementally. */
export class Lifelines {
  readonly #segments = new Map<NodeId, LifelineSegment[]>();
  readonly #none: readonly LifelineSegment[] = [];

  /** Returns a node's segments in time order. Each ends where the next begins. */
  of(node: NodeId): readonly LifelineSegment[] {
    return this.#segments.get(node) ?? this.#none;
  }

  latest(node: NodeId): LifelineSegment | null {
    return this.of(node).at(-1) ?? null;
  }

  /** Begins a new segment unless nothing has changed. */
  set(node: NodeId, appearance: LifelineAppearance, fromEvent: number, fromMicros: number): void {
    const segments = this.#segments.get(node) ?? [];
    this.#segments.set(node, segments);
    const latest = segments.at(-1);
    if (latest && hasSameAppearance(latest, appearance)) return;
    // List the fields instead of spreading `appearance`, which would make each segment 50% larger in memory. That matters
    // because a client has two segments per request.
    const { status, incarnation, state, epoch, tone, leads } = appearance;
    segments.push({ status, incarnation, state, epoch, tone, leads, fromEvent, fromMicros });
  }

  truncate(eventCount: number): void {
    for (const segments of this.#segments.values()) {
      while ((segments.at(-1)?.fromEvent ?? -1) >= eventCount) segments.pop();
    }
  }

  /** Returns a node's segment after `eventCount` events, or null before its first. */
  at(node: NodeId, eventCount: number): LifelineSegment | null {
    const segments = this.of(node);
    return segments[bisectLast(segments, (segment) => segment.fromEvent < eventCount)] ?? null;
  }
}

/** Finds the last matching index by binary search, or -1. Matching items must come first. */
export const bisectLast = <Item>(items: readonly Item[], passes: (item: Item) => boolean): number =>
  bisect(items.length, (index) => {
    const item = items[index];
    return item !== undefined && passes(item);
  }) - 1;

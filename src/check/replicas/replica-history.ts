import { bisect } from '../../sim/data/bisect.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isMap } from '../../sim/data/shared-map.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { invariant } from '../../sim/scenario/errors.ts';
import {
  type LinksAmong,
  type Partition,
  Partitions,
  type PartitionsMark,
} from '../metrics/partitions.ts';
import { type ReplicaSample, STATE_HASH_KEY } from './convergence.ts';
import { deliversDelayedWrite } from './deadline.ts';
import { replicaContents } from './replica-contents.ts';

/** The number of distinct states among live servers, starting at an event. */
export interface Divergence {
  readonly fromEvent: number;
  readonly fromMicros: Micros;
  /** 0 if no server is running. */
  readonly states: number;
  readonly live: number;
}

/** A server's state changed, or the server started or stopped. */
interface Change {
  readonly event: number;
  readonly atMicros: Micros;
  readonly node: NodeId;
  /** Its state; null if it is not running. */
  readonly state: string | null;
}

/**
 * Whether a fault is active from an event on: a server is not running, or a link between servers is
 * cut.
 */
interface FaultChange {
  readonly event: number;
  readonly atMicros: Micros;
  readonly lasts: boolean;
}

/** A checkpoint for rewinding. The numbers are the lengths of the history's lists. */
interface Mark {
  readonly partitions: PartitionsMark;
  readonly shown: ReadonlyMap<NodeId, string | null>;
  readonly divergences: number;
  readonly changes: number;
  readonly faults: number;
  readonly delayedWrites: number;
}

/** The number of events between checkpoints, which bounds the replay after an edit. */
export const EVENTS_BETWEEN_MARKS = 1_024;

/** Tracks the replicas' states and the network partitions over a run. */
export class ReplicaHistory {
  readonly #protocol: Pick<Protocol, 'describeNode' | 'replicaContent' | 'replicaFields'>;
  readonly #partitions: Partitions;
  /** Each server's current state; null if it is not running. */
  #shown = new Map<NodeId, string | null>();
  /** The number of servers in each current state, and their total. */
  readonly #holders = new Map<string, number>();
  #live = 0;
  readonly #divergences: Divergence[] = [];
  readonly #changes: Change[] = [];
  readonly #faults: FaultChange[] = [];
  readonly #delayedWrites: { readonly event: number; readonly atMicros: Micros }[] = [];
  /** The store of every state seen so far. Entries stay valid when the history is truncated. */
  readonly #stores = new Map<string, Readonly<Record<string, string>>>();
  /** One checkpoint every EVENTS_BETWEEN_MARKS events, starting at 0. */
  readonly #marks: Mark[] = [];
  #taken = 0;
  #version = 0;

  constructor(
    protocol: Pick<Protocol, 'describeNode' | 'replicaContent' | 'replicaFields'>,
    servers: readonly NodeId[],
    linksAmong?: LinksAmong,
  ) {
    this.#protocol = protocol;
    this.#partitions = new Partitions(servers, linksAmong);
    this.#marks.push(this.#mark());
  }

  /** The number of events processed. */
  get eventCount(): number {
    return this.#taken;
  }

  /** Incremented whenever the history is truncated. */
  get version(): number {
    return this.#version;
  }

  /** The divergences in time order. */
  get divergences(): readonly Divergence[] {
    return this.#divergences;
  }

  /** The partitions in time order. */
  get partitions(): readonly Partition[] {
    return this.#partitions.list;
  }

  /** Returns when the last fault before `eventCount` ended, or null if one is still active. */
  healedAtMicros(eventCount: number): Micros | null {
    const last = this.#faults.findLast(({ event }) => event < eventCount);
    if (last === undefined) return 0;
    return last.lasts ? null : last.atMicros;
  }

  /** Returns when the last delayed write before `eventCount` reached a server, or 0 if none did. */
  delayedWriteAtMicros(eventCount: number): Micros {
    return this.#delayedWrites.findLast(({ event }) => event < eventCount)?.atMicros ?? 0;
  }

  /** Counts the servers that had a replica in the first `eventCount` events, and its different states. Both stop at two. */
  variety(eventCount: number): { readonly replicas: number; readonly states: number } {
    const [replicas, states] = [new Set<NodeId>(), new Set<string>()];
    for (const { event, node, state } of this.#changes) {
      if (event >= eventCount || (replicas.size > 1 && states.size > 1)) break;
      if (state === null) continue;
      if (replicas.size < 2) replicas.add(node);
      if (states.size < 2) states.add(state);
    }
    return { replicas: replicas.size, states: states.size };
  }

  /**
   * Returns the running servers' states at a time and after each later change, up to `eventCount`.
   */
  samplesFrom(micros: Micros, eventCount: number): readonly ReplicaSample[] {
    const start = this.#changesUntil(micros, eventCount);
    const before = this.#marks.findLast(({ changes }) => changes <= start);
    const held = new Map(before?.shown);
    const samples: ReplicaSample[] = [];
    const sample = (atMicros: Micros) =>
      samples.push({
        atMicros,
        replicas: [...held].flatMap(([replica, state]) => {
          const store = state === null ? undefined : this.#stores.get(state);
          return store === undefined ? [] : [{ replica, store }];
        }),
      });
    let isSampling = false;
    for (let place = before?.changes ?? 0; ; place++) {
      const change = this.#changes[place];
      if (change === undefined || change.event >= eventCount) break;
      const { atMicros, node, state } = change;
      if (atMicros > micros && !isSampling) {
        isSampling = true;
        sample(micros);
      }
      held.set(node, state);
      if (isSampling) sample(atMicros);
    }
    if (!isSampling) sample(micros);
    return samples;
  }

  /** Counts the changes up to a time and an event count. */
  #changesUntil(micros: Micros, eventCount: number): number {
    return bisect(this.#changes.length, (index) => {
      const change = this.#changes[index];
      return change !== undefined && change.atMicros <= micros && change.event < eventCount;
    });
  }

  /** Processes the next event. */
  take(record: EventRecord): void {
    this.#take(record);
    this.#taken += 1;
    if (this.#taken % EVENTS_BETWEEN_MARKS === 0) this.#marks.push(this.#mark());
  }

  #mark(): Mark {
    return {
      partitions: this.#partitions.mark(),
      shown: new Map(this.#shown),
      divergences: this.#divergences.length,
      changes: this.#changes.length,
      faults: this.#faults.length,
      delayedWrites: this.#delayedWrites.length,
    };
  }

  /** Rewinds to the last checkpoint at or before `eventCount`. */
  truncate(eventCount: number): void {
    const place = Math.floor(eventCount / EVENTS_BETWEEN_MARKS);
    const mark = this.#marks[place];
    invariant(mark !== undefined, `No mark was set after ${place * EVENTS_BETWEEN_MARKS} events.`);
    this.#marks.length = place + 1;
    this.#partitions.rewindTo(mark.partitions);
    this.#shown = new Map(mark.shown);
    this.#holders.clear();
    this.#live = 0;
    for (const state of this.#shown.values()) if (state !== null) this.#tally(state, 1);
    this.#divergences.length = mark.divergences;
    this.#changes.length = mark.changes;
    this.#faults.length = mark.faults;
    this.#delayedWrites.length = mark.delayedWrites;
    this.#taken = place * EVENTS_BETWEEN_MARKS;
    this.#version += 1;
  }

  #take(record: EventRecord): void {
    if (this.#partitions.observe(record)) this.#takeFault(record);
    if (deliversDelayedWrite(record))
      this.#delayedWrites.push({ event: record.index, atMicros: record.atMicros });
    const { node } = record;
    if (node === null || !this.#partitions.cluster.has(node)) return;
    this.#show(record, node, this.#stateAfter(record, node));
  }

  /**
   * Returns a server's replica state after an event; null if it is not running or has no replica.
   */
  #stateAfter(record: EventRecord, node: NodeId): string | null {
    const status = this.#partitions.cluster.statusOf(node);
    if (status !== 'up' && status !== 'paused') return null;
    const { after } = record;
    const isOther = record.kind === 'start' || after !== record.before;
    if (after === null || !isOther || this.#isReplicaKept(record)) {
      return this.#shown.get(node) ?? null;
    }
    const replica = replicaContents(this.#protocol, after);
    if (replica === undefined) return null;
    const state = hashOf(replica);
    if (!this.#stores.has(state)) this.#stores.set(state, storeOf(replica, state));
    return state;
  }

  /**
   * Whether a step left the replica's fields unchanged. This avoids describing the server, which
   * costs more than the step.
   */
  #isReplicaKept({ after, before, kind }: EventRecord): boolean {
    const { replicaFields } = this.#protocol;
    if (replicaFields === undefined || kind === 'start' || !before || !after) return false;
    const was = before.context as Readonly<Record<string, unknown>>; // a flat record
    const is = after.context as typeof was;
    return replicaFields.every((field) => was[field] === is[field]);
  }

  #show(record: EventRecord, node: NodeId, state: string | null): void {
    if (this.#shown.get(node) === state) return;
    const before = this.#shown.get(node) ?? null;
    if (before !== null) this.#tally(before, -1);
    if (state !== null) this.#tally(state, 1);
    this.#shown.set(node, state);
    this.#changes.push({ event: record.index, atMicros: record.atMicros, node, state });
    const states = this.#holders.size;
    const live = this.#live;
    const last = this.#divergences.at(-1);
    if (last?.states === states && last.live === live) return;
    this.#divergences.push({ fromEvent: record.index, fromMicros: record.atMicros, states, live });
  }

  /** Adjusts the number of servers in a state. */
  #tally(state: string, by: 1 | -1): void {
    const count = (this.#holders.get(state) ?? 0) + by;
    if (count === 0) this.#holders.delete(state);
    else this.#holders.set(state, count);
    this.#live += by;
  }

  #takeFault(record: EventRecord): void {
    const lasts = this.#partitions.cluster.isFaulty;
    const before = this.#faults.at(-1);
    if (before?.lasts === lasts || (before === undefined && lasts && record.kind === 'start')) {
      return;
    }
    this.#faults.push({ event: record.index, atMicros: record.atMicros, lasts });
  }
}

/** Returns a replica's state as a string store: its own keys, or else one key for the whole state. */
export const storeOf = (replica: unknown, state: string): Readonly<Record<string, string>> => {
  // A replica that is not a key-value store has a single value, or none.
  if (replica === null) return {};
  if (typeof replica !== 'object') return { '': String(replica) };
  const entries: readonly (readonly [unknown, unknown])[] = isMap(replica)
    ? [...replica]
    : Symbol.iterator in replica
      ? [[STATE_HASH_KEY, state]]
      : Object.entries(replica);
  return Object.fromEntries(
    entries.map(([key, value]) => [
      String(key),
      typeof value === 'object' && value !== null ? hashOf(value) : String(value),
    ]),
  );
};

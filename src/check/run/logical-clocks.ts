import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';

/** A step of a node, with its logical timestamps. */
export interface StampedEvent {
  readonly index: number;
  readonly node: NodeId;
  readonly atMicros: Micros;
  readonly lamport: number;
  /** Nodes that are absent have the entry 0. */
  readonly vector: Readonly<Record<NodeId, number>>;
}

/** At least this many of the latest events keep their timestamps. */
const KEPT_EVENTS = 5_000;

/** Duplicates of a message share its key. */
const keyOf = ({ from, to, sequence }: MessageInFlight): string => `${from}>${to}#${sequence}`;

const isStep = ({ kind, sent, before, after }: EventRecord): boolean =>
  kind !== 'intervention' &&
  (kind === 'deliver' || sent.length > 0 || (kind !== 'start' && before !== after));

/**
 * Computes Lamport and vector timestamps as if every message carried them. Each step in which a node
 * receives, sends or changes state is one event. Faults are not events and carry no causality.
 */
export class LogicalClocks {
  readonly events: StampedEvent[] = [];
  readonly #latest = new Map<NodeId, StampedEvent>();
  readonly #inFlight = new Map<
    string,
    { readonly send: StampedEvent; readonly copies: Set<number> }
  >();

  observe(record: EventRecord): void {
    const send = 'message' in record ? this.#remove(record.message) : undefined;
    if (record.node !== null && isStep(record)) this.#tick(record.node, record, send);
    for (const message of record.sent) this.#add(message);
    if (record.kind === 'intervention')
      for (const message of record.destroyed) this.#remove(message);
  }

  #tick(node: NodeId, { index, atMicros }: EventRecord, send: StampedEvent | undefined): void {
    const previous = this.#latest.get(node);
    const vector = { ...previous?.vector };
    for (const [id, count] of Object.entries(send?.vector ?? {}))
      vector[id] = Math.max(vector[id] ?? 0, count);
    vector[node] = (vector[node] ?? 0) + 1;
    const lamport = Math.max(previous?.lamport ?? 0, send?.lamport ?? 0) + 1;
    const event = { index, node, atMicros, lamport, vector };
    this.#latest.set(node, event);
    if (this.events.push(event) > 2 * KEPT_EVENTS) this.events.splice(0, KEPT_EVENTS);
  }

  #add(message: MessageInFlight): void {
    const known = this.#inFlight.get(keyOf(message));
    const send = this.#latest.get(message.from);
    if (known !== undefined) known.copies.add(message.copy);
    else if (send !== undefined)
      this.#inFlight.set(keyOf(message), { send, copies: new Set([message.copy]) });
  }

  #remove(message: MessageInFlight): StampedEvent | undefined {
    const known = this.#inFlight.get(keyOf(message));
    known?.copies.delete(message.copy);
    if (known?.copies.size === 0) this.#inFlight.delete(keyOf(message));
    return known?.send;
  }
}

/** Whether a chain of local steps and messages leads from one event to another. */
export const happenedBefore = (a: StampedEvent, b: StampedEvent): boolean =>
  a.index !== b.index && (a.vector[a.node] ?? 0) <= (b.vector[a.node] ?? 0);

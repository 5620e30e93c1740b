import { bisect } from '../../sim/data/bisect.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import { widened } from '../../sim/run/event-columns.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Records } from '../../sim/run/records.ts';

/** A message's delivery status. */
export type DeliveryStatus = 'on-its-way' | 'delivered' | 'lost';

/** A message's endpoints and timing. The payload is in the event that sent it. */
export type MessageEndpointsAndTiming = Pick<
  MessageInFlight,
  'from' | 'to' | 'sequence' | 'copy' | 'sentAtMicros' | 'arrivesAtMicros' | 'diesAtMicros'
>;

/** One message of the run, as a row of the table. */
export interface MessageRow {
  readonly message: MessageEndpointsAndTiming;
  readonly epoch: number | null;
  readonly sentEvent: number;
  /** The index of the event that delivered or lost the message, or null while it is in flight. */
  readonly endEvent: number | null;
  /** The actual or expected time of the message's arrival or loss. */
  readonly endMicros: number;
  /**
   * The time at which the message arrived or would have arrived. With the send time, this gives the slope of its line
   * in the diagram.
   */
  readonly arrivesMicros: number;
  readonly fate: DeliveryStatus;
}

const BLOCK_SIZE = 256;
const ON_ITS_WAY = 0;
const DELIVERED = 1;
const LOST = 2;
/** The flag of a row whose message is a duplicate. `RESCHEDULED_ROW_FLAG` flags a message whose arrival was rescheduled. */
export const DUPLICATE_ROW_FLAG = 1;
export const RESCHEDULED_ROW_FLAG = 2;
const fates: readonly DeliveryStatus[] = ['on-its-way', 'delivered', 'lost'];

const NO_EPOCH = -(2 ** 31);
/** The factor by which full columns grow. */
const GROWTH = 1.25;

/**
 * All messages in send order, stored in columns (about 50 MiB per million). Each block of rows records its
 * time span, so that range queries skip the rest.
 */
export class MessageTable {
  #length = 0;
  readonly #nodes: NodeId[] = [];
  readonly #nodeNumbers = new Map<NodeId, number>();
  /** Rows by link and sequence number. Duplicates are stored separately by their full IDs. */
  readonly #rowsOfLinks = new Map<string, number[]>();
  readonly #rowsOfCopies = new Map<MessageId, number>();
  readonly #blockStart: number[] = [];
  readonly #blockEnd: number[] = [];
  #capacity = 1024;
  #sentEvent = new Int32Array(this.#capacity);
  #endEvent = new Int32Array(this.#capacity);
  #sequence = new Int32Array(this.#capacity);
  #sent = new Float64Array(this.#capacity);
  #end = new Float64Array(this.#capacity);
  /** The arrival time planned when the message was sent. */
  #arrives = new Float64Array(this.#capacity);
  #epoch = new Int32Array(this.#capacity);
  #from = new Uint16Array(this.#capacity);
  #to = new Uint16Array(this.#capacity);
  #fate = new Uint8Array(this.#capacity);
  #marks = new Uint8Array(this.#capacity);
  /** Sparse columns: loss times planned at sending, and arrival times that changed afterwards. */
  readonly #dies = new Map<number, number>();
  readonly #arrivesOtherwise = new Map<number, number>();
  readonly #copies = new Map<number, number>();

  get length(): number {
    return this.#length;
  }

  /** The node IDs that `visit` refers to by index, in order of first appearance. */
  get nodes(): readonly NodeId[] {
    return this.#nodes;
  }

  /** Adds a message sent by an event. */
  add(message: MessageInFlight, sentEvent: number, epoch: number | null): number {
    const row = this.#length;
    if (row === this.#capacity) this.#grow();
    this.#length += 1;
    this.#sentEvent[row] = sentEvent;
    this.#sequence[row] = message.sequence;
    this.#epoch[row] = epoch ?? NO_EPOCH;
    this.#sent[row] = message.sentAtMicros;
    this.#arrives[row] = message.arrivesAtMicros;
    if (message.diesAtMicros !== null) this.#dies.set(row, message.diesAtMicros);
    if (message.copy > 0) this.#copies.set(row, message.copy);
    this.#from[row] = this.#numberOfNode(message.from);
    this.#to[row] = this.#numberOfNode(message.to);
    this.#marks[row] = message.copy > 0 ? DUPLICATE_ROW_FLAG : 0;
    this.#remember(message, row);
    this.#reopen(row);
    return row;
  }

  /** Returns the first row sent at or after a time, or the row count if there is none. */
  firstSentAfter(micros: number): number {
    return bisect(this.length, (index) => (this.#sent[index] ?? 0) < micros);
  }

  /** A message's row, or -1. */
  rowOf(message: Pick<MessageInFlight, 'from' | 'to' | 'sequence' | 'copy'>): number {
    if (message.copy > 0) return this.#rowsOfCopies.get(messageIdOf(message)) ?? -1;
    return this.#rowsOfLinks.get(`${message.from}>${message.to}`)?.[message.sequence] ?? -1;
  }

  /** Returns the row of a message ID such as `n1>n2#14`, or -1. */
  rowOfId(id: MessageId): number {
    const parts = /^(.+)>(.+)#(\d+)(?:\+(\d+))?$/.exec(id);
    if (parts === null) return -1;
    const [, from = '', to = '', sequence, copy] = parts;
    return this.rowOf({ from, to, sequence: Number(sequence), copy: Number(copy ?? 0) });
  }

  /** Records a message's arrival. */
  deliver(row: number, event: number, atMicros: number): void {
    this.#close(row, event, atMicros, atMicros, DELIVERED);
  }

  /** Records that a message was lost in flight or on arrival. */
  lose(row: number, event: number, atMicros: number): void {
    const arrives = Math.max(this.#arrivalOf(row), atMicros);
    this.#close(row, event, atMicros, arrives, LOST);
  }

  /** Records that an intervention rescheduled a message's arrival. */
  touch(row: number): void {
    this.#marks[row] = (this.#marks[row] ?? 0) | RESCHEDULED_ROW_FLAG;
  }

  /** Records that a message in flight will arrive later than planned. */
  postpone(row: number, byMicros: number): void {
    if (this.#fate[row] !== ON_ITS_WAY) return;
    this.touch(row);
    this.#setEnd(row, (this.#end[row] ?? 0) + byMicros);
    this.#setArrival(row, this.#arrivalOf(row) + byMicros);
  }

  row(row: number): MessageRow | null {
    if (row < 0 || row >= this.#length) return null;
    const epoch = this.#epoch[row] ?? NO_EPOCH;
    const endEvent = this.#endEvent[row] ?? -1;
    return {
      message: this.#messageOf(row),
      epoch: epoch === NO_EPOCH ? null : epoch,
      sentEvent: this.#sentEvent[row] ?? 0,
      endEvent: endEvent < 0 ? null : endEvent,
      endMicros: this.#end[row] ?? 0,
      arrivesMicros: this.#arrivalOf(row),
      fate: fates[this.#fate[row] ?? ON_ITS_WAY] ?? 'on-its-way',
    };
  }

  /**
   * Returns an upper bound on the rows that `visit` reads: those of the blocks that overlap the
   * window.
   */
  countWithin(fromMicros: number, toMicros: number): number {
    let blocks = 0;
    for (let block = 0; block < this.#blockStart.length; block++) {
      if (this.#overlaps(block, fromMicros, toMicros)) blocks++;
    }
    return Math.min(blocks * BLOCK_SIZE, this.length);
  }

  /**
   * Calls `see` for every message in flight during the window, in send order, starting at
   * `firstRow`. `stride` samples every nth row. Times are in microseconds; `epoch` is NaN for none;
   * `end` is where the line stops and `arrives` where it points; `marks` holds `DUPLICATE_ROW_FLAG` and
   * `RESCHEDULED_ROW_FLAG`.
   */
  visit(
    fromMicros: number,
    toMicros: number,
    see: (
      row: number,
      from: number,
      to: number,
      sent: number,
      end: number,
      arrives: number,
      epoch: number,
      lost: boolean,
      marks: number,
    ) => void,
    { firstRow = 0, stride = 1 }: { readonly firstRow?: number; readonly stride?: number } = {},
  ): void {
    const blocks = this.#blockStart.length;
    for (let block = Math.floor(firstRow / BLOCK_SIZE); block < blocks; block++) {
      if (!this.#overlaps(block, fromMicros, toMicros)) continue;
      const last = Math.min((block + 1) * BLOCK_SIZE, this.length);
      for (let row = Math.max(block * BLOCK_SIZE, firstRow); row < last; row += stride) {
        // Every column has a value for every row of the table, so the casts are safe.
        const sent = this.#sent[row] as number;
        const end = this.#end[row] as number;
        if (end < fromMicros || sent > toMicros) continue;
        const epoch = this.#epoch[row] as number;
        const arrives = this.#arrivalOf(row);
        see(
          row,
          this.#from[row] as number,
          this.#to[row] as number,
          sent,
          end,
          arrives,
          epoch === NO_EPOCH ? Number.NaN : epoch,
          this.#fate[row] === LOST || end < arrives,
          this.#marks[row] as number,
        );
      }
    }
  }

  /** Discards events from this count on. Messages that ended later are in flight again. */
  truncate(eventCount: number): void {
    while (this.length > 0 && (this.#sentEvent[this.length - 1] ?? 0) >= eventCount) {
      this.#forget(this.length - 1);
      this.#length -= 1;
    }
    const blocks = Math.ceil(this.length / BLOCK_SIZE);
    this.#blockStart.length = blocks;
    this.#blockEnd.length = blocks;
    for (let row = 0; row < this.length; row++) {
      if ((this.#endEvent[row] ?? -1) >= eventCount) this.#reopen(row);
    }
  }

  #overlaps(block: number, fromMicros: number, toMicros: number): boolean {
    return (
      (this.#blockEnd[block] as number) >= fromMicros &&
      (this.#blockStart[block] as number) <= toMicros
    );
  }

  #reopen(row: number): void {
    this.#endEvent[row] = -1;
    this.#fate[row] = ON_ITS_WAY;
    this.#marks[row] = (this.#marks[row] ?? 0) & DUPLICATE_ROW_FLAG;
    this.#arrivesOtherwise.delete(row);
    this.#setEnd(row, this.#dies.get(row) ?? this.#arrivalOf(row));
  }

  #close(row: number, event: number, end: number, arrives: number, fate: number): void {
    this.#endEvent[row] = event;
    this.#fate[row] = fate;
    this.#setArrival(row, arrives);
    this.#setEnd(row, end);
  }

  #arrivalOf(row: number): number {
    if (this.#arrivesOtherwise.size > 0) {
      const otherwise = this.#arrivesOtherwise.get(row);
      if (otherwise !== undefined) return otherwise;
    }
    return this.#arrives[row] ?? 0;
  }

  #setArrival(row: number, micros: number): void {
    if (micros === this.#arrives[row]) this.#arrivesOtherwise.delete(row);
    else this.#arrivesOtherwise.set(row, micros);
  }

  #messageOf(row: number): MessageEndpointsAndTiming {
    return {
      from: this.#nodes[this.#from[row] ?? -1] ?? '',
      to: this.#nodes[this.#to[row] ?? -1] ?? '',
      sequence: this.#sequence[row] ?? 0,
      copy: this.#copies.get(row) ?? 0,
      sentAtMicros: this.#sent[row] ?? 0,
      arrivesAtMicros: this.#arrives[row] ?? 0,
      diesAtMicros: this.#dies.get(row) ?? null,
    };
  }

  #setEnd(row: number, end: number): void {
    this.#end[row] = end;
    const block = Math.floor(row / BLOCK_SIZE);
    const sent = this.#sent[row] ?? 0;
    this.#blockStart[block] = Math.min(this.#blockStart[block] ?? Number.POSITIVE_INFINITY, sent);
    this.#blockEnd[block] = Math.max(this.#blockEnd[block] ?? Number.NEGATIVE_INFINITY, end);
  }

  #remember(message: MessageEndpointsAndTiming, row: number): void {
    if (message.copy > 0) {
      this.#rowsOfCopies.set(messageIdOf(message), row);
      return;
    }
    const link = `${message.from}>${message.to}`;
    const rows = this.#rowsOfLinks.get(link) ?? [];
    rows[message.sequence] = row;
    this.#rowsOfLinks.set(link, rows);
  }

  #forget(row: number): void {
    const message = this.#messageOf(row);
    this.#dies.delete(row);
    this.#copies.delete(row);
    this.#arrivesOtherwise.delete(row);
    if (message.copy > 0) this.#rowsOfCopies.delete(messageIdOf(message));
    else {
      const rows = this.#rowsOfLinks.get(`${message.from}>${message.to}`);
      if (rows) rows.length = Math.min(rows.length, message.sequence);
    }
  }

  #numberOfNode(id: NodeId): number {
    return numberOf(id, this.#nodes, this.#nodeNumbers);
  }

  #grow(): void {
    this.#capacity = Math.ceil(this.#capacity * GROWTH);
    const capacity = this.#capacity;
    this.#sentEvent = widened(this.#sentEvent, new Int32Array(capacity));
    this.#endEvent = widened(this.#endEvent, new Int32Array(capacity));
    this.#sent = widened(this.#sent, new Float64Array(capacity));
    this.#end = widened(this.#end, new Float64Array(capacity));
    this.#arrives = widened(this.#arrives, new Float64Array(capacity));
    this.#sequence = widened(this.#sequence, new Int32Array(capacity));
    this.#epoch = widened(this.#epoch, new Int32Array(capacity));
    this.#from = widened(this.#from, new Uint16Array(capacity));
    this.#to = widened(this.#to, new Uint16Array(capacity));
    this.#fate = widened(this.#fate, new Uint8Array(capacity));
    this.#marks = widened(this.#marks, new Uint8Array(capacity));
  }
}

const numberOf = (name: string, names: string[], numbers: Map<string, number>): number => {
  const known = numbers.get(name);
  if (known !== undefined) return known;
  const number = names.push(name) - 1;
  numbers.set(name, number);
  return number;
};

/** Looks up a row's full message, or null if the sending event is unknown. */
export const sentMessage = (
  records: Pick<Records, 'at'>,
  { message, sentEvent }: MessageRow,
): MessageInFlight | null => {
  // An injected duplicate has no send event, so it takes the original's payload.
  const original = records
    .at(sentEvent)
    ?.sent.find(
      ({ from, to, sequence }) =>
        from === message.from && to === message.to && sequence === message.sequence,
    );
  return original === undefined ? null : { ...original, ...message };
};

import type { EventRecord } from '../../sim/run/record.ts';

/** The counts of sent, delivered and lost messages of one type. */
export interface MessageCount {
  readonly type: string;
  /** The number sent, excluding duplicates. */
  readonly sent: number;
  /** The number of duplicates made by the network or the user. */
  readonly duplicated: number;
  readonly delivered: number;
  readonly lost: number;
  /** The number neither delivered nor lost yet: in flight, or waiting at a paused node. */
  readonly underWay: number;
}

type RunningCounts = { -readonly [Key in keyof Omit<MessageCount, 'type' | 'underWay'>]: number };

/** Counts a run's messages by type, event by event. */
export class MessageCounter {
  readonly #tallies = new Map<string, RunningCounts>();
  /** A `duplicate` step names its message by link and sequence number only. */
  readonly #talliesByLink = new Map<string, RunningCounts[]>();

  observe(record: EventRecord): void {
    for (const { copy, from, message, sequence, to } of record.sent) {
      const tally = this.#tallyOf(message.type);
      tally[copy === 0 ? 'sent' : 'duplicated'] += 1;
      this.#link(`${from}>${to}`)[sequence] = tally;
    }
    if (record.kind === 'deliver') this.#tallyOf(record.message.message.type).delivered += 1;
    else if (record.kind === 'lost') this.#tallyOf(record.message.message.type).lost += 1;
    else if (record.kind === 'intervention' && record.skipped === undefined) {
      for (const { message } of record.destroyed) this.#tallyOf(message.type).lost += 1;
      const { intervention } = record.entry;
      if (intervention.kind !== 'duplicate') return;
      const [link = '', sequence] = intervention.message.split(/[#+]/);
      const tally = this.#link(link)[Number(sequence)];
      if (tally !== undefined) tally.duplicated += 1;
    }
  }

  /** The counts so far, in the order in which the types first appeared. */
  get counts(): readonly MessageCount[] {
    return [...this.#tallies].map(([type, tally]) => ({
      type,
      ...tally,
      underWay: tally.sent + tally.duplicated - tally.delivered - tally.lost,
    }));
  }

  #link(name: string): RunningCounts[] {
    const link = this.#talliesByLink.get(name) ?? [];
    this.#talliesByLink.set(name, link);
    return link;
  }

  #tallyOf(type: string): RunningCounts {
    const tally = this.#tallies.get(type) ?? { sent: 0, duplicated: 0, delivered: 0, lost: 0 };
    this.#tallies.set(type, tally);
    return tally;
  }
}

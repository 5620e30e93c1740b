import { overdueMicrosOf } from '../../check/metrics/service-events.ts';
import { type LifelineStatus, nodeStatusAfterEvent } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { AvailabilityEventIndex } from './service-history.ts';

/**
 * The number of events between summaries. It equals the engine's default checkpoint spacing, so that reading the events
 * after a summary replays only one interval.
 */
const INTERVAL_EVENTS = 1_000;

interface NodeSummary {
  state: NodeState;
  status: LifelineStatus;
  incarnation: number;
}

/** The run at the start of a checkpoint interval. */
export interface IntervalSummary {
  readonly eventCount: number;
  readonly atMicros: Micros;
  readonly nodes: ReadonlyMap<NodeId, Readonly<NodeSummary>>;
  /** Messages sent so far, by type. */
  readonly sent: ReadonlyMap<string, number>;
}

const EMPTY: IntervalSummary = { eventCount: 0, atMicros: 0, nodes: new Map(), sent: new Map() };

const copyNodes = (nodes: IntervalSummary['nodes']): Map<NodeId, NodeSummary> =>
  new Map([...nodes].map(([id, node]) => [id, { ...node }]));

const countSent = (counts: Map<string, number>, { sent }: EventRecord): void => {
  for (const { message } of sent) counts.set(message.type, (counts.get(message.type) ?? 0) + 1);
};

/**
 * One summary per checkpoint interval, shared by all panels. Summarising calls no protocol code, so it is cheap
 * enough to keep up with the engine during a long seek.
 */
export class IntervalSummaries {
  /** Client availability over time. */
  readonly service: AvailabilityEventIndex;
  readonly #run: Run;
  readonly #intervals: IntervalSummary[] = [];
  #nodes = new Map<NodeId, NodeSummary>();
  #sent = new Map<string, number>();
  #revision = 0;

  constructor(run: Run) {
    this.#run = run;
    this.service = new AvailabilityEventIndex(
      overdueMicrosOf(run.protocol, run.scenario),
      run.protocol.applicationErrors,
    );
  }

  /** The number of events summarised. */
  get eventCount(): number {
    return this.service.eventCount;
  }

  /** Summarises up to `maxEvents` more events. Returns whether all known events are covered. */
  update(maxEvents: number): boolean {
    const { records } = this.#run;
    if (records.revision !== this.#revision) {
      this.#truncate(records.keptSince(this.#revision));
      this.#revision = records.revision;
    }
    for (let count = 0; count < maxEvents; count++) {
      const record = records.at(this.eventCount);
      if (record === undefined) break;
      this.#add(record);
    }
    return this.eventCount === records.length;
  }

  /** Returns the last summary at or before an event count. */
  before(eventCount: number): IntervalSummary {
    const index = Math.floor((eventCount - this.#run.firstEventCount) / INTERVAL_EVENTS);
    return this.#intervals[Math.min(index, this.#intervals.length - 1)] ?? EMPTY;
  }

  /** Counts the messages sent in the first `eventCount` events by type, most frequent first. */
  messageCounts(eventCount: number): readonly { readonly kind: string; readonly count: number }[] {
    const start = this.before(eventCount);
    const counts = new Map(start.sent);
    const end = Math.min(eventCount, this.eventCount);
    for (const record of this.#run.records.between(start.eventCount, end))
      countSent(counts, record);
    return [...counts]
      .map(([kind, count]) => ({ kind, count }))
      .sort((one, other) => other.count - one.count || (one.kind < other.kind ? -1 : 1));
  }

  #add(record: EventRecord): void {
    this.service.take(record);
    countSent(this.#sent, record);
    if (record.node !== null) this.#updateNode(record.node, record);
    const { eventCount } = this;
    if (eventCount !== this.#run.firstEventCount + this.#intervals.length * INTERVAL_EVENTS) return;
    this.#intervals.push({
      eventCount,
      atMicros: record.atMicros,
      nodes: copyNodes(this.#nodes),
      sent: new Map(this.#sent),
    });
  }

  #updateNode(id: NodeId, record: EventRecord): void {
    const node = this.#nodes.get(id);
    if (record.kind === 'start' && record.after !== null) {
      this.#nodes.set(id, { state: record.after, status: 'up', incarnation: record.incarnation });
    } else if (node !== undefined) {
      node.state = record.after ?? node.state;
      node.status = nodeStatusAfterEvent(record, node.status);
    }
  }

  #truncate(eventCount: number): void {
    if (eventCount >= this.eventCount) return;
    const last = this.before(eventCount);
    this.#intervals.length = this.#intervals.indexOf(last) + 1;
    this.#nodes = copyNodes(last.nodes);
    this.#sent = new Map(last.sent);
    this.service.truncate(last.eventCount);
  }
}

const cache = new WeakMap<Run['records'], IntervalSummaries>();

/** Returns the summaries of a run, which live as long as its history. */
export const intervalSummariesOf = (run: Run): IntervalSummaries => {
  const cached = cache.get(run.records);
  if (cached !== undefined) return cached;
  const summaries = new IntervalSummaries(run);
  cache.set(run.records, summaries);
  return summaries;
};

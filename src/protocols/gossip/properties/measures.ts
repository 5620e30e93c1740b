import {
  type EventRecord,
  type Measure,
  type MetricsCollector,
  type Micros,
  mean,
  measure,
  type NodeId,
} from '../../../kit/internal.ts';
import { type Entry, isLater, isSameUpdate } from '../algorithm/database.ts';
import { gossipNode } from '../algorithm/gossip.ts';
import { type Message, type Rumour, updatesIn } from '../algorithm/site.ts';
import type { Parameters } from '../paper.ts';

/** The number of sites in each state at one time (section 1.4). */
export interface SpreadingPoint {
  readonly atMicros: Micros;
  readonly susceptible: number;
  readonly infective: number;
  readonly removed: number;
}

/** The spread of one update. */
export interface Epidemic {
  readonly update: Entry;
  readonly injectedAtMicros: Micros;
  /** When each site first stored this update or a later one of the same key. */
  readonly arrivals: Map<NodeId, Micros>;
  /** One point for each change in the counts, in time order. */
  readonly points: SpreadingPoint[];
  infective: number;
}

const average = (values: readonly number[]): number | null =>
  values.length === 0 ? null : mean(values);

/**
 * Tracks each update incrementally and computes the residue, traffic and delay of section 1.4. A site that
 * stores a later update of the same key also counts as reached.
 */
export class EpidemicLog implements MetricsCollector {
  /** Every update, in the order they were made. */
  readonly epidemics: Epidemic[] = [];
  /** All current sites, including crashed ones. */
  readonly sites = new Set<NodeId>();
  /** The number of events observed. */
  observed = 0;
  /** The epidemics of each key, earlier updates first. */
  readonly #byKey = new Map<string, Epidemic[]>();
  readonly #rumoursOf = new Map<NodeId, readonly Rumour[]>();
  #parameters: Parameters | null = null;
  #messagesSent = 0;
  #updatesSent = 0;

  /** Returns the spread of an update, or undefined if it came from an initial disk. */
  epidemicOf(update: Entry): Epidemic | undefined {
    return this.#byKey.get(update.key)?.findLast((each) => isSameUpdate(each.update, update));
  }

  observe(record: EventRecord): void {
    this.observed += 1;
    for (const { message } of record.sent) {
      if (message.type === 'request' || message.type === 'reply') continue;
      this.#messagesSent += 1;
      this.#updatesSent += updatesIn(message as Message).length; // sites send each other nothing else
    }
    const { after, atMicros, before, node } = record;
    if (node === null) return;
    if (record.kind === 'intervention') {
      const { kind } = record.entry.intervention;
      if (kind === 'kill' || kind === 'removeNode') this.#turn(node, [], atMicros);
      if (kind === 'removeNode') this.sites.delete(node);
      return;
    }
    const site = after === before ? null : gossipNode.read(after);
    if (site === null) return;
    this.#parameters = site.self.parameters;
    if (record.kind === 'start') this.sites.add(node);
    for (const change of site.changes === gossipNode.read(before)?.changes ? [] : site.changes) {
      if (change.kind !== 'stored') continue;
      if (change.by === 'client') this.#inject(record, change.entry);
      this.#reach(change.entry, node, atMicros);
    }
    this.#turn(node, site.rumours, atMicros);
  }

  #inject({ atMicros }: EventRecord, update: Entry): void {
    const epidemic: Epidemic = {
      update,
      injectedAtMicros: atMicros,
      arrivals: new Map(),
      points: [],
      infective: 0,
    };
    this.epidemics.push(epidemic);
    const ofKey = this.#byKey.get(update.key) ?? [];
    const place = ofKey.findLastIndex((each) => isLater(update, each.update)) + 1;
    // Sites that already store a later update count as reached.
    for (const later of ofKey.slice(place))
      for (const site of later.arrivals.keys()) epidemic.arrivals.set(site, atMicros);
    this.#byKey.set(update.key, ofKey.toSpliced(place, 0, epidemic));
  }

  #reach(entry: Entry, node: NodeId, atMicros: Micros): void {
    for (const epidemic of this.#byKey.get(entry.key)?.toReversed() ?? []) {
      if (isLater(epidemic.update, entry)) continue;
      if (epidemic.arrivals.has(node)) return;
      epidemic.arrivals.set(node, atMicros);
      // With anti-entropy alone sites stay infective forever (section 1.3).
      this.#mark(epidemic, this.#parameters?.rumours === 'none' ? 1 : 0, atMicros);
    }
  }

  /** Records a site's current hot rumours. */
  #turn(node: NodeId, rumours: readonly Rumour[], atMicros: Micros): void {
    const before = this.#rumoursOf.get(node) ?? [];
    if (before === rumours || (before.length === 0 && rumours.length === 0)) return;
    this.#rumoursOf.set(node, rumours);
    this.#count(before, rumours, -1, atMicros);
    this.#count(rumours, before, 1, atMicros);
  }

  #count(these: readonly Rumour[], others: readonly Rumour[], by: 1 | -1, atMicros: Micros): void {
    for (const { entry } of these) {
      const isOther = !others.some((other) => other.entry === entry);
      const epidemic = isOther ? this.epidemicOf(entry) : undefined;
      if (epidemic !== undefined) this.#mark(epidemic, by, atMicros);
    }
  }

  /** Changes the infective count by `more` and records a point. */
  #mark(epidemic: Epidemic, more: number, atMicros: Micros): void {
    epidemic.infective += more;
    const { arrivals, infective, points } = epidemic;
    const reached = Math.min(arrivals.size, this.sites.size);
    const susceptible = this.sites.size - reached;
    const removed = Math.max(0, reached - infective);
    if (points.at(-1)?.atMicros === atMicros) points.pop();
    points.push({ atMicros, susceptible, infective, removed });
  }

  /** Returns the arrival delays in cycles, which are whole numbers if cycles are synchronous. */
  #delaysOf({ arrivals, injectedAtMicros }: Epidemic): readonly number[] {
    const { cycleLength = 1, cycles = 'synchronous' } = this.#parameters ?? {};
    const cycleOf = (micros: Micros): number =>
      cycles === 'synchronous' ? Math.floor(micros / cycleLength) : micros / cycleLength;
    return [...arrivals.values()].map((atMicros) => cycleOf(atMicros) - cycleOf(injectedAtMicros));
  }

  measures(): readonly Measure[] {
    const { epidemics, sites } = this;
    const delays = epidemics.map((epidemic) => this.#delaysOf(epidemic));
    const leftOut = average(
      epidemics.map(({ arrivals }) => [...sites].filter((site) => !arrivals.has(site)).length),
    );
    const isMeasured = epidemics.length > 0;
    const traffic = isMeasured ? this.#updatesSent / sites.size / epidemics.length : null;
    const messages = sites.size > 0 ? this.#messagesSent / sites.size : null;
    const residue = leftOut === null ? null : (leftOut / sites.size) * 100;
    const averageDelay = average(delays.flatMap((each) => average(each) ?? []));
    const lastDelay = average(delays.map((each) => Math.max(0, ...each)));
    const arrival = 'the time from a write to its arrival';
    return [
      measure('residue', 'the share of sites that an update has not reached', residue, '%'),
      measure('traffic', 'updates sent per site and per write', traffic, 'updates per site'),
      measure('messages', 'all messages between sites, per site', messages, 'per site'),
      measure(
        'average-delay',
        `${arrival}, averaged over the sites reached`,
        averageDelay,
        'cycles',
      ),
      measure('last-delay', `${arrival} at the last site reached`, lastDelay, 'cycles'),
    ];
  }
}

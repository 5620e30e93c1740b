import { copiesInFlight, copiesWrittenByRequest, storedCopiesOf } from '../../narration/cluster.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import {
  type ClusterSummary,
  type RunDataForSummary,
  valueThatColoursCopy,
} from './cluster-summary.ts';

/** Chooses a value's hue. The later a hue is in `taken`, the more it is avoided. */
type HueChooser = (value: string, taken: readonly number[]) => number;

/** A value's hue, and the event in which the value first appeared. */
interface Assignment {
  readonly hue: number;
  readonly event: number;
}

/** The number of keys and clients whose latest hues a new value avoids. */
const MAX_OWNERS = 12;
/** The number of each server's last stored values whose hues a new value avoids. */
const MAX_HELD = 4;
/**
 * The number of events, from the start of the run, that are searched for values that no client wrote. Reading all
 * events would slow a long seek down.
 */
const MAX_SEARCHED_EVENTS = 2_000;

/** Gives each value a hue that depends only on the run before it appeared, and so never changes. */
class ValueHues {
  readonly assigned = new Map<string, Assignment>();
  /** The hues, least recently used first. */
  readonly #used = new Set<number>();
  /** The hue of the latest write to each key and by each client, which is likely to be on screen. */
  readonly #latest = new Map<string, number>();
  readonly #held = new Map<NodeId, readonly Copy[]>();
  #events = 0;
  #requests = 0;
  #revision: number;
  readonly #run: RunDataForSummary;
  readonly #chooseHue: HueChooser;

  constructor(run: RunDataForSummary, chooseHue: HueChooser) {
    this.#run = run;
    this.#revision = run.records.revision;
    this.#chooseHue = chooseHue;
  }

  /** Whether the run still has the events seen so far. Undo and actions in the past replace them. */
  get isValid(): boolean {
    return this.#run.records.keptSince(this.#revision) >= this.#events;
  }

  /** Assigns hues up to the moment shown. */
  follow(): void {
    const { eventCount, operations, protocol, records } = this.#run;
    this.#revision = records.revision;
    for (const { client, invokedByEvent, operation } of operations.slice(this.#requests)) {
      if (invokedByEvent >= eventCount) break;
      this.#searchUpTo(invokedByEvent);
      this.#requests++;
      for (const copy of copiesWrittenByRequest(protocol, operation))
        this.#assign(copy, invokedByEvent, [client, `key ${copy.key}`]);
    }
    this.#searchUpTo(eventCount);
  }

  /** Returns the assignment of the newest write in a set or a batch. */
  newestIn({ contains = [] }: Copy): Assignment | undefined {
    return contains
      .flatMap((id) => this.assigned.get(id) ?? [])
      .sort((a, b) => b.event - a.event)[0];
  }

  /** Finds the values that servers start with, compute or forge. */
  #searchUpTo(end: number): void {
    const { protocol, records } = this.#run;
    for (const record of records.between(this.#events, Math.min(end, MAX_SEARCHED_EVENTS))) {
      const { after, index, kind, node, sent } = record;
      if (!after || !node || !isServerId(node)) continue;
      const { copies } = storedCopiesOf(protocol, after);
      this.#held.set(node, copies.slice(-MAX_HELD));
      for (const copy of [...copies, ...sent.flatMap((each) => copiesInFlight(this.#run, each))]) {
        const value = valueThatColoursCopy(copy);
        if (typeof value !== 'string' || this.assigned.has(value)) continue;
        const newest = this.newestIn(copy);
        if (newest) this.assigned.set(value, { ...newest, event: index });
        else this.#assign(copy, index, kind === 'start' ? [`key ${copy.key}`] : []);
      }
    }
    if (end > MAX_SEARCHED_EVENTS) this.#held.clear();
    this.#events = Math.max(this.#events, end);
  }

  /**
   * Lists the hues that a new value avoids. The hues of other values at the same key or index come last, and so are
   * avoided most.
   */
  #takenFor({ place }: Copy): readonly number[] {
    const huesOf = (copies: readonly Copy[]): readonly number[] =>
      copies.flatMap(valueThatColoursCopy).flatMap((value) => this.assigned.get(value)?.hue ?? []);
    const held = [...this.#held.values()].flat();
    const rivals = held.filter((copy) => isSameValue(copy.place, place));
    return [...this.#used, ...huesOf(held), ...this.#latest.values(), ...huesOf(rivals)];
  }

  #assign(copy: Copy, event: number, owners: readonly string[]): void {
    const value = valueThatColoursCopy(copy);
    if (typeof value !== 'string') return;
    const assignment = this.assigned.get(value) ?? {
      hue: this.#chooseHue(value, this.#takenFor(copy)),
      event,
    };
    this.assigned.set(value, assignment);
    if (owners.length > 0 && !this.assigned.has(copy.id))
      this.assigned.set(copy.id, { ...assignment, event });
    this.#used.delete(assignment.hue);
    this.#used.add(assignment.hue);
    for (const owner of owners) {
      this.#latest.delete(owner);
      this.#latest.set(owner, assignment.hue);
    }
    for (const owner of [...this.#latest.keys()].slice(0, -MAX_OWNERS)) this.#latest.delete(owner);
  }
}

const huesByRun = new WeakMap<RunDataForSummary, ValueHues>();

/** Returns a lookup of the hues of the values that have appeared by the moment shown. */
export const valueHues =
  (
    run: RunDataForSummary,
    { colouredValues, isColouredByValue, servers }: ClusterSummary,
    chooseHue: HueChooser,
  ) =>
  (value: string): number | undefined => {
    if (!isColouredByValue && colouredValues.length === 0) return undefined;
    const known = huesByRun.get(run);
    const hues = known?.isValid ? known : new ValueHues(run, chooseHue);
    huesByRun.set(run, hues);
    hues.follow();
    const assignment = hues.assigned.get(value);
    if (assignment && assignment.event < run.eventCount) return assignment.hue;
    // A value that appeared after the searched events gets a hue that depends only on the value itself.
    for (const { discarded, holdings } of servers)
      for (const copy of [...holdings.copies, ...discarded])
        if (valueThatColoursCopy(copy) === value)
          return hues.newestIn(copy)?.hue ?? chooseHue(value, []);
    return undefined;
  };

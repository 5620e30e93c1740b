import { holdingsOf, requestCopies } from '../../narration/cluster.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import { type ClusterSummary, colouredValue, type SummaryRun } from './cluster-summary.ts';

/** Chooses a value's hue. The later a hue is in `taken`, the more it is avoided. */
type HueChooser = (value: string, taken: readonly number[]) => number;

/** A value's hue, and the number of requests up to the first that wrote it. */
interface Assignment {
  readonly hue: number;
  readonly requests: number;
}

/** The number of keys and clients whose latest hues a new write avoids. */
const MAX_OWNERS = 12;
/** The number of first events that are searched for initial values. */
const MAX_STARTS = 50;

/** Gives each write a hue that depends only on the writes before it, and so never changes. */
class WriteHues {
  readonly assigned = new Map<string, Assignment>();
  /** The hues, least recently used first. */
  readonly #used = new Set<number>();
  /** The hue of the latest write to each key and by each client, which is likely to be on screen. */
  readonly #latest = new Map<string, number>();
  #requests = 0;
  #last: OperationRecord | undefined;
  readonly #chooseHue: HueChooser;
  readonly #hasStarted: boolean;

  /** Begins with the values that the servers start with. */
  constructor({ eventCount, nowMicros, protocol, records }: SummaryRun, chooseHue: HueChooser) {
    this.#chooseHue = chooseHue;
    this.#hasStarted = nowMicros > 0;
    for (const { after, atMicros, kind, node } of records.between(
      0,
      Math.min(eventCount, MAX_STARTS),
    ))
      if (kind === 'start' && atMicros === 0 && after && node && isServerId(node))
        for (const copy of holdingsOf(protocol, after).copies) this.#assign(copy, '');
  }

  /** Returns whether a run still has the requests seen so far. Undo and actions in the past replace them. */
  isValidFor({ operations }: SummaryRun): boolean {
    const record = operations[this.#requests - 1];
    return (
      this.#hasStarted &&
      record?.operation === this.#last?.operation &&
      record?.invokedByEvent === this.#last?.invokedByEvent
    );
  }

  follow({ operations, protocol }: SummaryRun, requests: number): void {
    for (const record of operations.slice(this.#requests, requests)) {
      this.#requests++;
      this.#last = record;
      for (const copy of requestCopies(protocol, record.operation))
        this.#assign(copy, record.client);
    }
  }

  #assign(copy: Copy, client: string): void {
    const value = colouredValue(copy);
    if (typeof value !== 'string') return;
    const assignment = this.assigned.get(value) ?? {
      hue: this.#chooseHue(value, [...this.#used, ...this.#latest.values()]),
      requests: this.#requests,
    };
    this.assigned.set(value, assignment);
    if (!this.assigned.has(copy.id)) this.assigned.set(copy.id, assignment);
    this.#used.delete(assignment.hue);
    this.#used.add(assignment.hue);
    for (const owner of [client, `key ${copy.key}`]) {
      this.#latest.delete(owner);
      this.#latest.set(owner, assignment.hue);
    }
    for (const owner of [...this.#latest.keys()].slice(0, -MAX_OWNERS)) this.#latest.delete(owner);
  }
}

const huesByRun = new WeakMap<SummaryRun, WriteHues>();

/** Returns a lookup of the hues of the values that have been written by the moment summarised. */
export const writtenHues = (
  run: SummaryRun,
  { isColouredByValue, servers }: ClusterSummary,
  chooseHue: HueChooser,
): ((value: string) => number | undefined) => {
  if (!isColouredByValue) return () => undefined;
  const known = huesByRun.get(run);
  const hues = known?.isValidFor(run) ? known : new WriteHues(run, chooseHue);
  huesByRun.set(run, hues);
  const requests = run.operations.findLastIndex((each) => each.invokedByEvent < run.eventCount) + 1;
  hues.follow(run, requests);
  const written = (value: string): Assignment | undefined => {
    const assignment = hues.assigned.get(value);
    return assignment && assignment.requests <= requests ? assignment : undefined;
  };
  const merged = servers
    .flatMap(({ discarded, holdings }) => [...holdings.copies, ...discarded])
    .filter(({ contains }) => contains);
  // A set or a batch has the hue of its newest write.
  const newestIn = (value: string): Assignment | undefined =>
    merged
      .find((copy) => colouredValue(copy) === value)
      ?.contains?.flatMap((id) => written(id) ?? [])
      .sort((a, b) => b.requests - a.requests)[0];
  return (value) => (written(value) ?? newestIn(value))?.hue;
};

import type {
  EventRelevance,
  Monitor,
  MonitorSetup,
  MonitorWatch,
  Violation,
} from '../../sim/protocol/monitor.ts';
import { propertyError } from '../../sim/run/monitoring.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Model } from './model.ts';

/** A monitor state, which several runs may share. */
interface Memory {
  /** The last relevant step of one such run, and the state before it. */
  readonly step: number;
  readonly before: Memory | null;
  readonly number: number;
  /** A bit set of the nodes that have held-back facts. */
  readonly holders: number;
}

/** Runs one monitor, memoizing its result by monitor state and step. */
export class Watcher {
  readonly monitor: Monitor;
  readonly #model: Model;
  readonly #setup: MonitorSetup;
  readonly #relevanceOfEvent: (record: EventRecord) => EventRelevance;
  /** The relevant events among those that start every run. */
  readonly #opening: readonly EventRecord[];
  readonly #relevanceByStep: (EventRelevance | undefined)[] = [];
  readonly #hears: MonitorWatch['hears'];
  /** By step: see `firstLike`. */
  readonly #firsts: (number | undefined)[] = [];
  readonly #firstByName = new Map<string, number>();
  readonly #memories: Memory[];
  readonly #byName = new Map<string, number>();
  /** The cached next state, by state and step. */
  readonly #after = new Map<number, number>();

  constructor(monitor: Monitor, model: Model, setup: MonitorSetup) {
    this.monitor = monitor;
    this.#model = model;
    this.#setup = setup;
    this.#relevanceOfEvent = monitor.watch.relevance?.(setup) ?? (() => 'remembered');
    this.#hears = monitor.watch(setup).hears;
    this.#opening = model.opening.filter((record) => this.#relevanceOfEvent(record) !== 'nothing');
    this.#memories = [{ number: 0, step: -1, before: null, holders: 0 }];
  }

  /**
   * Returns the monitor's state ID after a step, given the ID before it (initially 0). Returns null
   * if the step produces a finding.
   */
  after(number: number, taken: number): number | null {
    const relevance = this.#relevanceOfStep(taken);
    if (relevance === 'nothing') return number;
    const step = this.#firstLike(taken);
    const before = this.#memories[number] as Memory; // an ID that this watcher issued
    const holder = 1 << (this.#model.steps[step]?.to.place ?? 0);
    const holds = (before.holders & holder) !== 0;
    if (relevance === 'let out' && !holds) return number;
    const name = number * STEPS_AT_MOST + step;
    const known = this.#after.get(name);
    if (known !== undefined) return known;
    const steps = [step];
    for (let at = before; at.before !== null; at = at.before) steps.push(at.step);
    const { found, memory } = this.judge(steps.reverse());
    if (found !== null) return null;
    let after = number;
    if (relevance !== 'judged' || holds) {
      const others = before.holders & ~holder;
      const isHeld = relevance === 'held back' || (relevance !== 'let out' && holds);
      after = this.#remember({ step, before, holders: isHeld ? others | holder : others }, memory);
    }
    this.#after.set(name, after);
    return after;
  }

  /** Runs a fresh monitor over the opening and the given steps, up to its first finding. */
  judge(steps: readonly number[]): { readonly found: Violation | null; readonly memory: unknown } {
    const watch = this.monitor.watch({ ...this.#setup });
    let found: Violation | null = null;
    const observe = (record: EventRecord): Violation | null => {
      try {
        return watch(record);
      } catch (error) {
        throw propertyError(this.monitor, record, error);
      }
    };
    for (const record of this.#opening) found ??= observe(record);
    for (const step of steps)
      for (const record of this.#model.steps[step]?.records ?? []) found ??= observe(record);
    return { found, memory: watch.memory?.() };
  }

  #remember(made: Omit<Memory, 'number'>, memory: unknown): number {
    const number = this.#memories.length;
    if (memory !== undefined) {
      const name = `${made.holders} ${this.#nameOf(memory)}`;
      const known = this.#byName.get(name);
      if (known !== undefined) return known;
      this.#byName.set(name, number);
    }
    this.#memories.push({ ...made, number });
    return number;
  }

  /** Returns the first step that is indistinguishable from this one for the monitor. */
  #firstLike(step: number): number {
    const hears = this.#hears;
    if (hears === undefined) return step;
    const known = this.#firsts[step];
    if (known !== undefined) return known;
    const { records = [] } = this.#model.steps[step] ?? {};
    const name = this.#nameOf(records.map(hears));
    const first = this.#firstByName.get(name) ?? step;
    this.#firstByName.set(name, first);
    this.#firsts[step] = first;
    return first;
  }

  /**
   * Names a monitor's state by content. Its arrays, maps and sets are temporary, so they are not
   * interned.
   */
  #nameOf(memory: unknown): string {
    const nameOf = (held: unknown): string => this.#nameOf(held);
    if (Array.isArray(memory)) return `[${memory.map(nameOf).join()}]`;
    if (!(memory instanceof Map || memory instanceof Set)) return this.#model.nameOf(memory);
    return `{${Array.from<unknown, string>(memory, nameOf).sort().join()}}`;
  }

  #relevanceOfStep(step: number): EventRelevance {
    const known = this.#relevanceByStep[step];
    if (known !== undefined) return known;
    const { records = [] } = this.#model.steps[step] ?? {};
    const relevance = records.map(this.#relevanceOfEvent).reduce(stronger, 'nothing');
    this.#relevanceByStep[step] = relevance;
    return relevance;
  }
}

/** An upper bound on the number of steps in any model. */
const STEPS_AT_MOST = 2 ** 26;

const strength: readonly EventRelevance[] = [
  'nothing',
  'let out',
  'judged',
  'remembered',
  'held back',
];

const stronger = (a: EventRelevance, b: EventRelevance): EventRelevance =>
  strength.indexOf(b) > strength.indexOf(a) ? b : a;

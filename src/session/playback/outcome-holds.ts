import {
  momentOf,
  type OutcomeKind,
  type Position,
  type Stop,
  stopsSince,
} from '../../narration/index.ts';
import { harmOf, headlineOf } from '../../narration/results.ts';
import { clamp } from '../../sim/data/arithmetic.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';

/** Play stands still at an outcome for this long, with its proof on the stage. */
export const HOLD_MILLIS = 2_000;
const MILLIS_PER_WORD = 200;
const LONGEST_READING_MILLIS = 5_000;

/** A moment at which play stands still. */
export interface Hold {
  readonly atMicros: Micros;
  readonly eventCount: number | null;
  readonly millis: number;
}

const HARMFUL_KINDS: readonly OutcomeKind[] = ['diverged', 'discarded', 'violated'];

const readingMillisOf = (stop: Stop): number =>
  clamp(headlineOf(stop).split(' ').length * MILLIS_PER_WORD, HOLD_MILLIS, LONGEST_READING_MILLIS);

const isHarmful = ({ ending, kind }: Stop): boolean =>
  HARMFUL_KINDS.includes(kind) || (ending?.claims.some(harmOf) ?? false);

/** Equal for stops that say the same thing about other servers or values. */
const kindOf = ({ action, claim, ending, kind, type }: Stop): string =>
  `${type} ${ending?.claims.map((each) => each.kind) ?? action?.intervention.kind ?? claim?.kind ?? kind}`;

/** Keeps the first caption of each kind, and any that reports harm, on screen long enough to be read while a run plays. */
export class OutcomeHolds {
  #shown: Stop | undefined;
  #shownMillis = 0;
  /** The time of the earliest stop of each kind, so that a replay holds there again. */
  readonly #firstMicros = new Map<string, Micros>();

  #isNews(stop: Stop): boolean {
    if (stop.atMicros > (this.#firstMicros.get(kindOf(stop)) ?? stop.atMicros))
      return isHarmful(stop);
    this.#firstMicros.set(kindOf(stop), stop.atMicros);
    return true;
  }

  /** The time of the stop on screen. */
  get shownMicros(): Micros {
    return this.#shown?.atMicros ?? 0;
  }

  /** Returns where to stand still, if a frame of `elapsedMillis` that began at `start` has passed an outcome. */
  after(run: Run, start: Position, elapsedMillis: number): Hold | null {
    const { passed, shown } = stopsSince(run, start);
    if (shown?.atMicros !== this.#shown?.atMicros || shown?.event !== this.#shown?.event)
      [this.#shown, this.#shownMillis] = [shown, 0];
    this.#shownMillis += elapsedMillis;
    const next = passed.find(({ kind }) => kind !== 'violated');
    if (next === undefined) return null;
    const millis =
      shown === undefined || !this.#isNews(shown) ? 0 : readingMillisOf(shown) - this.#shownMillis;
    if (shown !== undefined && millis > 0) {
      this.#shownMillis += millis;
      if (next.atMicros > start.nowMicros)
        return { atMicros: next.atMicros - 1, eventCount: null, millis };
      const beforeAction = momentOf(run, shown);
      if (beforeAction.eventCount !== null) return { ...beforeAction, millis };
    }
    const held = passed.find((stop) => stop.kind !== 'violated' && this.#isNews(stop));
    if (held === undefined) return null;
    const moment = momentOf(run, held);
    this.#shown =
      moment.eventCount === null
        ? passed.findLast(({ atMicros }) => atMicros === held.atMicros)
        : held;
    this.#shownMillis = HOLD_MILLIS;
    return { ...moment, millis: HOLD_MILLIS };
  }
}

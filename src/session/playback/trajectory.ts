import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/**
 * The clock's predicted course until the next frame, however late that frame is. The compositor animates the stage's
 * marks (messages and other moving things) along it, and the next frame advances the run to match. Real times are those
 * of the page's clock.
 */
export interface ClockTrajectory {
  readonly atMillis: number;
  /** The virtual time at `atMillis`. */
  readonly micros: number;
  /** Virtual microseconds per real millisecond. */
  readonly rate: number;
  /** The virtual time at which the clock must stop or choose another pace. */
  readonly untilMicros: number;
}

/** How the run catches up with the stage. */
export interface CatchUpOptions {
  /** True if the clock stops after catching up. The halted animations are then painted before anything else. */
  readonly isStop?: boolean;
  /** A time that the run must not pass. */
  readonly mostMicros?: number;
}

/**
 * The trajectory for when Play is on but its course cannot be predicted. Marks then move only with each frame, and
 * never backwards.
 */
export const STATIONARY_TRAJECTORY: ClockTrajectory = {
  atMillis: 0,
  micros: 0,
  rate: 0,
  untilMicros: 0,
};

/**
 * How far a trajectory may drift, in relative rate and in real time, before it is replaced. Every new trajectory
 * restarts every animation, so small errors are tolerated.
 */
const TOLERANCE = { rate: 0.03, millis: 4 } as const;
/** The most real time that a single late frame catches up with. */
const MAX_CATCH_UP_MILLIS = 1_000;
/** The half-life with which a late frame's effect on `latencyMillis` decays. */
const HALF_LIFE_MILLIS = 3_000;
const MAX_LATENCY_MILLIS = 400;
/**
 * How far ahead messages are prepared on a slow device. Once a frame has taken `fromMillis`, they are prepared `frames`
 * such frames ahead, up to `mostMillis`. A frame with an event is the longest.
 */
const LEAD = { fromMillis: 40, frames: 4, mostMillis: 300 } as const;
/**
 * Estimates how long a change takes to reach the screen: `frameShare` of a late frame spent waiting for the next, and
 * `displayMillis` for rasterising and display.
 */
const DELAY = { frameShare: 0.5, displayMillis: 40 } as const;

/** Returns the virtual time that a trajectory has reached at a real time. */
export const microsOnTrajectory = (trajectory: ClockTrajectory, millis: number): number =>
  Math.min(
    trajectory.untilMicros,
    trajectory.micros + (millis - trajectory.atMillis) * trajectory.rate,
  );

/** Returns the real time by which a change that is made now will be on the screen. */
export const nextPaintMillis = (nowMillis: number, latencyMillis: number): number =>
  nowMillis + DELAY.frameShare * latencyMillis + DELAY.displayMillis;

const isClose = (old: ClockTrajectory, next: ClockTrajectory): boolean =>
  old.untilMicros === next.untilMicros &&
  Math.abs(old.rate - next.rate) <= TOLERANCE.rate * next.rate &&
  Math.abs(microsOnTrajectory(old, next.atMillis) - next.micros) <= TOLERANCE.millis * next.rate;

/**
 * An animation on the stage, as a function from a real time to the virtual time that it shows. An animation that is
 * joining the trajectory may be ahead of it.
 */
type Mark = (millis: number) => number;

/** The part of the clock that the stage's animations can use. */
export interface ReadonlyClockTrajectory {
  /** The trajectory to animate along. Null while the stage must show exactly the clock's position. */
  readonly trajectory: ClockTrajectory | null;
  /** The length of the longest recent frame. */
  readonly latencyMillis: number;
  /**
   * Registers an animation, so that the run catches up with it before changing or stopping. Returns a function that
   * unregisters it.
   */
  readonly addMark: (mark: Mark) => () => void;
}

/** The conditions under which a trajectory was planned, and stays valid. A frame of Play changes none of them. */
export interface TrajectoryInputs {
  /** The run's setup and actions. */
  readonly scenario: Scenario | undefined;
  readonly run: Run | null;
  readonly jumpCount: number;
  /**
   * `free` if the clock moves the run by itself, `held` if Play is on but something else moves or holds the run, and
   * `off` if Play is off.
   */
  readonly mode: 'free' | 'held' | 'off';
}

const isSameBasis = (one: TrajectoryInputs, other: TrajectoryInputs): boolean =>
  one.run === other.run &&
  one.scenario === other.scenario &&
  one.jumpCount === other.jumpCount &&
  one.mode === other.mode;

/** Keeps a clock's trajectory from one frame to the next, for as long as its `TrajectoryInputs` stays the same. */
export class TrajectoryHolder implements ReadonlyClockTrajectory {
  latencyMillis = 0;
  readonly #readBasis: () => TrajectoryInputs;
  readonly #marks = new Set<Mark>();
  #basis: TrajectoryInputs | null = null;
  #planned: ClockTrajectory | null = null;
  #frameMillis = 0;
  #steeredAtMillis = 0;

  constructor(readBasis: () => TrajectoryInputs) {
    this.#readBasis = readBasis;
  }

  /**
   * Returns the current basis, which is the same object until the run, its position or the mode changes. Such a change
   * also withdraws the trajectory, and forgets the registered animations.
   */
  currentBasis(): TrajectoryInputs {
    const basis = this.#readBasis();
    if (this.#basis !== null && isSameBasis(basis, this.#basis)) return this.#basis;
    this.#basis = basis;
    this.#marks.clear();
    this.#planned = basis.mode === 'off' ? null : this.#planned && STATIONARY_TRAJECTORY;
    return basis;
  }

  get trajectory(): ClockTrajectory | null {
    this.currentBasis();
    return this.#planned;
  }

  get isRunning(): boolean {
    return (this.trajectory?.rate ?? 0) > 0;
  }

  /**
   * The virtual time up to which messages should be prepared before they are sent. Null while the frames are on time.
   */
  get leadMicros(): number | null {
    const { trajectory } = this;
    if (trajectory === null || this.latencyMillis < LEAD.fromMillis) return null;
    const millis = Math.min(LEAD.mostMillis, LEAD.frames * this.latencyMillis);
    // Stay just before `untilMicros`, because a story's stop may come before the other events of its instant.
    return Math.min(
      microsOnTrajectory(trajectory, this.#steeredAtMillis + millis),
      trajectory.untilMicros - 1,
    );
  }

  /** Returns the latest virtual time that the marks can show before a change that is made now reaches the screen. */
  reachMicros(nowMillis: number): number {
    const millis = Math.min(nowMillis, this.#frameMillis + MAX_CATCH_UP_MILLIS);
    const seenMillis = nextPaintMillis(millis, this.latencyMillis);
    return Math.max(
      microsOnTrajectory(this.trajectory ?? STATIONARY_TRAJECTORY, seenMillis),
      ...[...this.#marks].map((shownAt) => shownAt(seenMillis)),
    );
  }

  /**
   * Returns the real time since the trajectory was last confirmed, and the virtual time that it predicts for now. Null
   * if the trajectory is not moving.
   */
  dueAt(nowMillis: number): { readonly millis: number; readonly micros: number } | null {
    if (this.trajectory === null || !this.isRunning) return null;
    const millis = Math.min(nowMillis - this.#steeredAtMillis, MAX_CATCH_UP_MILLIS);
    return { millis, micros: microsOnTrajectory(this.trajectory, this.#steeredAtMillis + millis) };
  }

  /**
   * Updates the latency estimate, and must be called at the start of every frame. A frame counts as late only if
   * animations were running.
   */
  countFrame(frameMillis: number): void {
    const millis = this.isRunning ? Math.max(0, frameMillis - this.#frameMillis) : 0;
    const remembered = this.latencyMillis / 2 ** (millis / HALF_LIFE_MILLIS);
    this.latencyMillis = Math.min(MAX_LATENCY_MILLIS, Math.max(millis, remembered));
    this.#frameMillis = frameMillis;
  }

  /** Keeps the current trajectory if `next` is close to it, and otherwise replaces it. */
  steer(next: ClockTrajectory | null): void {
    const { trajectory } = this;
    if (trajectory === null || next === null || !isClose(trajectory, next)) this.#planned = next;
    if (next === null) this.#marks.clear();
    else this.#steeredAtMillis = next.atMillis;
  }

  /** Stops predicting beyond this frame, while Play goes on. */
  stand(): void {
    this.#planned &&= STATIONARY_TRAJECTORY;
  }

  addMark(mark: Mark): () => void {
    this.currentBasis();
    this.#marks.add(mark);
    return () => this.#marks.delete(mark);
  }
}

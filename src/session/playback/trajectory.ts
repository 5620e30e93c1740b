import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/**
 * What the clock will do until the next frame, however late that is. The compositor moves marks by it, and the next
 * frame catches up with it. Real times are those of the page's clock.
 */
export interface Trajectory {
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
  /** Whether the clock then stops. The marks' halt is painted before anything else. */
  readonly isStop?: boolean;
  /** A time that the run must not pass. */
  readonly mostMicros?: number;
}

/** Play is on, but promises nothing: marks move only with the frames, and never back. */
export const STANDING: Trajectory = { atMillis: 0, micros: 0, rate: 0, untilMicros: 0 };

/** Every new trajectory restarts every animation, so a trajectory is kept while it is this close to the truth. */
const TOLERANCE = { rate: 0.03, millis: 4 } as const;
/** No frame catches up with more real time than this. */
const MAX_CATCH_UP_MILLIS = 1_000;
/** A late frame is half forgotten after this long. */
const HALF_LIFE_MILLIS = 3_000;
const MAX_LATENCY_MILLIS = 400;
/** Once a frame has taken `fromMillis`, flights are prepared this many such frames ahead. An event's frame is the longest. */
const LEAD = { fromMillis: 40, frames: 4, mostMillis: 300 } as const;
/** A change reaches the screen after the wait for a frame, this share of a late frame, and raster and display. */
const DELAY = { frameShare: 0.5, displayMillis: 40 } as const;

/** Returns the virtual time that a trajectory has reached at a real time. */
export const microsOn = (trajectory: Trajectory, millis: number): number =>
  Math.min(
    trajectory.untilMicros,
    trajectory.micros + (millis - trajectory.atMillis) * trajectory.rate,
  );

/** Returns the real time by which a change that is made now will be on the screen. */
export const seenAtMillis = (nowMillis: number, latencyMillis: number): number =>
  nowMillis + DELAY.frameShare * latencyMillis + DELAY.displayMillis;

const isClose = (old: Trajectory, next: Trajectory): boolean =>
  old.untilMicros === next.untilMicros &&
  Math.abs(old.rate - next.rate) <= TOLERANCE.rate * next.rate &&
  Math.abs(microsOn(old, next.atMillis) - next.micros) <= TOLERANCE.millis * next.rate;

/** The virtual time that an animated mark shows at a real time. One that is joining the trajectory may be ahead of it. */
type Mark = (millis: number) => number;

/** What the stage may know of its clock. */
export interface Bearing {
  /** Null while the picture must be exactly that of the clock's position. */
  readonly trajectory: Trajectory | null;
  /** The length of the longest recent frame. */
  readonly latencyMillis: number;
  /** Makes the run catch up with a mark before it changes or stops, until the returned function is called. */
  readonly addMark: (mark: Mark) => () => void;
}

/** What a trajectory is planned for. A frame of Play changes none of it. */
export interface Basis {
  /** The run's setup and actions. */
  readonly scenario: Scenario | undefined;
  readonly run: Run | null;
  readonly jumpCount: number;
  /** Whether the clock moves the run by itself, is on but leaves the run to something else, or is off. */
  readonly mode: 'free' | 'held' | 'off';
}

const isSameBasis = (one: Basis, other: Basis): boolean =>
  one.run === other.run &&
  one.scenario === other.scenario &&
  one.jumpCount === other.jumpCount &&
  one.mode === other.mode;

/** Holds a clock's trajectory from one frame to the next, for as long as its basis stays the same. */
export class Helm implements Bearing {
  latencyMillis = 0;
  readonly #readBasis: () => Basis;
  readonly #marks = new Set<Mark>();
  #basis: Basis | null = null;
  #planned: Trajectory | null = null;
  #frameMillis = 0;
  #steeredAtMillis = 0;

  constructor(readBasis: () => Basis) {
    this.#readBasis = readBasis;
  }

  /** Returns the same object until the run, its position or the mode changes. That withdraws the trajectory, and forgets the marks. */
  currentBasis(): Basis {
    const basis = this.#readBasis();
    if (this.#basis !== null && isSameBasis(basis, this.#basis)) return this.#basis;
    this.#basis = basis;
    this.#marks.clear();
    this.#planned = basis.mode === 'off' ? null : this.#planned && STANDING;
    return basis;
  }

  get trajectory(): Trajectory | null {
    this.currentBasis();
    return this.#planned;
  }

  get isRunning(): boolean {
    return (this.trajectory?.rate ?? 0) > 0;
  }

  /** The virtual time up to which flights should be ready before they begin. Null while the frames are on time. */
  get leadMicros(): number | null {
    const { trajectory } = this;
    if (trajectory === null || this.latencyMillis < LEAD.fromMillis) return null;
    const millis = Math.min(LEAD.mostMillis, LEAD.frames * this.latencyMillis);
    // A story's stop may lie before the other events of its instant.
    return Math.min(
      microsOn(trajectory, this.#steeredAtMillis + millis),
      trajectory.untilMicros - 1,
    );
  }

  /** Returns the latest virtual time that the marks can show before a change that is made now reaches the screen. */
  reachMicros(nowMillis: number): number {
    const millis = Math.min(nowMillis, this.#frameMillis + MAX_CATCH_UP_MILLIS);
    const seenMillis = seenAtMillis(millis, this.latencyMillis);
    return Math.max(
      microsOn(this.trajectory ?? STANDING, seenMillis),
      ...[...this.#marks].map((shownAt) => shownAt(seenMillis)),
    );
  }

  /** Returns the real time since the trajectory was last confirmed, and the virtual time that it promises for now. */
  dueAt(nowMillis: number): { readonly millis: number; readonly micros: number } | null {
    if (this.trajectory === null || !this.isRunning) return null;
    const millis = Math.min(nowMillis - this.#steeredAtMillis, MAX_CATCH_UP_MILLIS);
    return { millis, micros: microsOn(this.trajectory, this.#steeredAtMillis + millis) };
  }

  /** Call at the start of every frame. Only one that held up moving marks counts as late. */
  countFrame(frameMillis: number): void {
    const millis = this.isRunning ? Math.max(0, frameMillis - this.#frameMillis) : 0;
    const remembered = this.latencyMillis / 2 ** (millis / HALF_LIFE_MILLIS);
    this.latencyMillis = Math.min(MAX_LATENCY_MILLIS, Math.max(millis, remembered));
    this.#frameMillis = frameMillis;
  }

  /** Confirms the trajectory if the next is close to it, and otherwise replaces it. */
  steer(next: Trajectory | null): void {
    const { trajectory } = this;
    if (trajectory === null || next === null || !isClose(trajectory, next)) this.#planned = next;
    if (next === null) this.#marks.clear();
    else this.#steeredAtMillis = next.atMillis;
  }

  /** Promises nothing beyond this frame, while Play goes on. */
  stand(): void {
    this.#planned &&= STANDING;
  }

  addMark(mark: Mark): () => void {
    this.currentBasis();
    this.#marks.add(mark);
    return () => this.#marks.delete(mark);
  }
}

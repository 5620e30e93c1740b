import type { ReadonlyClockTrajectory } from '../../session/playback/trajectory.ts';
import type { TimerView } from '../../sim/protocol/world-view.ts';
import { timerRemainingFraction } from '../messages/progress.ts';
import { ElementAnimator } from '../motion/element-animator.ts';
import { HIDDEN_TRANSFORM, type MotionTrack } from '../motion/track.ts';

/**
 * The `pathLength` of a ring with no time left. The arc is a dash of one unit, which is invisible on a path this long.
 */
export const EMPTY_RING_PATH_LENGTH = 100_000;

/**
 * A ring that takes longer than this to run down is not animated on the compositor. It moves only a few pixels in a
 * late frame, which nobody sees as a stutter.
 */
const SLOWEST_TURN_MILLIS = 10_000;

type Timer = Pick<TimerView, 'setAtMicros' | 'firesAtMicros'>;

/**
 * Returns the rotation by which the right half (0) or the left half (1) of a ring turns out of its clipping window as
 * the timer runs down.
 */
export const halfRingMotionTrackOf = (timer: Timer, half: number): MotionTrack => {
  const stepMicros = (timer.firesAtMicros - timer.setAtMicros) / 2;
  const endMicros = timer.firesAtMicros - half * stepMicros;
  return {
    startMicros: timer.setAtMicros,
    endMicros,
    stepMicros,
    vanishes: true,
    transformAt(micros) {
      const degrees = 360 * timerRemainingFraction(timer, micros) - 180 * (half + 1);
      return micros > endMicros
        ? HIDDEN_TRANSFORM
        : `rotate(${Math.min(0, degrees).toFixed(2)}deg)`;
    },
  };
};

/**
 * Shows a timer's remaining time on a ring. The compositor cannot shorten an arc, so while a ring runs down quickly,
 * the arc is replaced by two half rings that rotate out of their clipping windows.
 */
export class TimeoutRingPainter {
  readonly #arc: SVGElement;
  readonly #halves: SVGElement;
  readonly #movers: readonly ElementAnimator[];
  #share: number | null = null;
  #turning: (Timer & { readonly tracks: readonly MotionTrack[] }) | null = null;

  constructor(arc: SVGElement, halves: SVGElement) {
    this.#arc = arc;
    this.#halves = halves;
    this.#movers = [...halves.querySelectorAll('path')].map((path) => new ElementAnimator(path));
  }

  get isTurning(): boolean {
    return this.#turning !== null;
  }

  /** Animates the ring on the compositor if it is running down quickly. Otherwise returns false and does nothing. */
  turn(
    { firesAtMicros, setAtMicros }: Timer,
    micros: number,
    bearing: ReadonlyClockTrajectory,
  ): boolean {
    const rate = bearing.trajectory?.rate;
    // While the clock is briefly stopped, a ring that is already turning stays animated, so that it does not jump back
    // to the clock's position.
    const isQuick =
      rate === 0
        ? this.isTurning
        : (rate ?? 0) * SLOWEST_TURN_MILLIS >= firesAtMicros - setAtMicros;
    if (!isQuick || micros >= firesAtMicros) return false;
    if (!this.isTurning) this.#halves.removeAttribute('display');
    if (
      this.#turning?.setAtMicros !== setAtMicros ||
      this.#turning.firesAtMicros !== firesAtMicros
    ) {
      const timer = { firesAtMicros, setAtMicros };
      this.#turning = {
        ...timer,
        tracks: this.#movers.map((_, half) => halfRingMotionTrackOf(timer, half)),
      };
    }
    for (const [half, track] of this.#turning.tracks.entries())
      this.#movers[half]?.draw(track, micros, bearing);
    this.#drawShare(0);
    return true;
  }

  /** Draws the exact arc, to half a pixel of a ring of this radius. */
  draw(timer: Timer | undefined, micros: number, radius: number): void {
    this.stop();
    const steps = Math.round(4 * Math.PI * radius);
    this.#drawShare(timer ? Math.round(timerRemainingFraction(timer, micros) * steps) / steps : 0);
  }

  /** Stops the animation of the two halves, and hides them. */
  stop(): void {
    if (!this.isTurning) return;
    for (const mover of this.#movers) mover.stop();
    this.#turning = null;
    this.#halves.setAttribute('display', 'none');
  }

  #drawShare(share: number): void {
    if (share === this.#share) return;
    this.#share = share;
    // Set the arc's length through `pathLength`, so that the dash stays one unit long. Changing the dash instead would
    // recompute the ring's style.
    this.#arc.setAttribute('pathLength', String(Math.min(1 / share, EMPTY_RING_PATH_LENGTH)));
  }
}

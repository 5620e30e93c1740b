import { readClock } from '../../runtime/clock.ts';
import {
  type ClockTrajectory,
  microsOnTrajectory,
  nextPaintMillis,
  type ReadonlyClockTrajectory,
} from '../../session/playback/trajectory.ts';
import { type AnimationTimetable, replanTimetable, virtualTimeShownAt } from './timetable.ts';
import { isSameTrack, keyframesOf, type MotionTrack, transformOf } from './track.ts';

/**
 * Moves one element along a track (its position as a function of virtual time). While the clock has a trajectory (a
 * plan of its future positions), the compositor plays the motion. Otherwise the element is moved frame by frame.
 */
export class ElementAnimator {
  readonly #element: SVGElement;
  #track: MotionTrack | null = null;
  #trajectory: ClockTrajectory | null = null;
  #micros = Number.NaN;
  #running: { readonly cancel: () => void; readonly timetable: AnimationTimetable } | null = null;
  #isDue = false;

  constructor(element: SVGElement) {
    this.#element = element;
  }

  /** Call in every frame. While the track and the trajectory stay the same, it does nothing. */
  draw(track: MotionTrack, micros: number, bearing: ReadonlyClockTrajectory): void {
    const { trajectory } = bearing;
    const isSame =
      this.#track !== null && isSameTrack(track, this.#track) && trajectory === this.#trajectory;
    // An edit during Play rounds the clock's position down, so a step back of less than a microsecond does not count as
    // a seek.
    const isExact = trajectory === null || micros <= this.#micros - 1 || micros >= track.endMicros;
    const isShown =
      micros === this.#micros || (this.#running !== null && !isExact && trajectory.rate > 0);
    [this.#track, this.#trajectory, this.#micros] = [track, trajectory, micros];
    if (isSame && isShown) return;
    if (isExact) this.#cancel();
    if (this.#running === null) this.#element.style.transform = transformOf(track, micros);
    if (this.#isDue || isExact || (this.#running === null && trajectory.rate === 0)) return;
    this.#isDue = true;
    // Start in a microtask, after React has rendered this frame's events, so that the animation can allow for how long
    // that took.
    queueMicrotask(() => this.#start(bearing));
  }

  /** Stops the animation and forgets the track, so that the element can be reused. */
  stop(): void {
    this.#cancel();
    this.#track = null;
    this.#micros = Number.NaN;
  }

  #cancel(): void {
    this.#running?.cancel();
    this.#running = null;
  }

  #start(bearing: ReadonlyClockTrajectory): void {
    this.#isDue = false;
    const [track, trajectory, micros] = [this.#track, this.#trajectory, this.#micros];
    if (track === null || trajectory === null || micros >= track.endMicros) return;
    const nowMillis = readClock();
    const startMillis = Math.min(
      nowMillis,
      Number(this.#element.ownerDocument.timeline.currentTime),
    );
    const before = this.#running?.timetable ?? [
      // Start from the later of the two times. While the panels render an action, the clock's position waits but the
      // trajectory runs on.
      {
        millis: startMillis,
        micros: Math.max(micros, microsOnTrajectory(trajectory, startMillis)),
      },
    ];
    const seenMillis = nextPaintMillis(nowMillis, bearing.latencyMillis);
    this.#cancel();
    if (trajectory.rate === 0 && virtualTimeShownAt(before, seenMillis) <= micros) {
      this.#element.style.transform = transformOf(track, micros);
      return;
    }
    const timetable = replanTimetable(before, trajectory, track.endMicros, {
      startMillis,
      nowMillis,
      seenMillis,
    });
    const duration = Math.max(1, (timetable.at(-1)?.millis ?? 0) - startMillis);
    const keyframes = keyframesOf(track, timetable, duration);
    const animation = this.#element.animate(keyframes, { duration, fill: 'both' });
    animation.startTime = startMillis;
    const removeMark = bearing.addMark((millis) => virtualTimeShownAt(timetable, millis));
    const cancel = (): void => {
      animation.cancel();
      removeMark();
    };
    this.#running = { cancel, timetable };
  }
}

import { beforeEach, expect, it } from 'vitest';
import { stopClock } from '../../runtime/testing/test-clock.ts';
import { STATIONARY_TRAJECTORY } from '../../session/playback/trajectory.ts';
import { translate } from '../../ui/svg-translate.ts';
import { FakeAnimatedElement } from '../testing/compositor.ts';
import { ElementAnimator } from './element-animator.ts';

/** A parabola, from 0 at 1,000 µs to 100 at 11,000 µs. */
const createTrack = (width = 100) => ({
  startMicros: 1_000,
  endMicros: 11_000,
  stepMicros: 500,
  vanishes: true,
  transformAt: (micros) => translate(width * ((micros - 1_000) / 10_000) ** 2, 0),
});
const trajectory = { atMillis: 0, micros: 0, rate: 10, untilMicros: 1e9 };

let mark: FakeAnimatedElement;
let mover: ElementAnimator;

const draw = async (millis, micros, next, track = createTrack()) => {
  stopClock(millis);
  mover.draw(track, micros, { trajectory: next, latencyMillis: 16, addMark: () => () => {} });
  await Promise.resolve();
  return mark.commit();
};

beforeEach(() => {
  mark = new FakeAnimatedElement();
  mover = new ElementAnimator(mark.element);
});

it('appears at the start of its track, follows it without frames, and vanishes at its end', async () => {
  const valueAt = await draw(0, 0, trajectory);
  expect([99, 1_101, 9_000].map(valueAt)).toEqual([null, null, null]);
  for (let millis = 100; millis < 1_100; millis += 37)
    expect(valueAt(millis)).toBeCloseTo(((millis - 100) / 100) ** 2, 0);
});

it('keeps one animation while its way and the trajectory stay the same', async () => {
  for (let millis = 0; millis < 1_000; millis += 16) await draw(millis, 10 * millis, trajectory);
  expect(mark.animationCount).toBe(1);
  expect((await draw(600, 9_990, trajectory, createTrack(200)))(1_000)).toBeGreaterThan(150);
});

it.each([
  ['a pause', 6_000, null],
  ['a seek back', 3_000, STATIONARY_TRAJECTORY],
])('shows the exact position after %s', async (_, micros, next) => {
  await draw(500, 5_000, trajectory);
  await draw(600, micros, next);
  expect([mark.isAnimated, mark.style.transform]).toEqual([
    false,
    createTrack().transformAt(micros),
  ]);
});

it('waits where it has been seen when the clock stands, and then follows the frames', async () => {
  const before = await draw(500, 5_000, trajectory);
  const after = await draw(600, 5_000, STATIONARY_TRAJECTORY);
  expect(after(640)).toBeCloseTo(before(640), 0);
  expect(after(2_000)).toBeLessThan(before(700));
  expect((await draw(700, 9_000, STATIONARY_TRAJECTORY))(700)).toBe(64);
});

it('is written frame by frame without a trajectory', async () => {
  for (const micros of [2_000, 6_000, 11_000])
    expect((await draw(0, micros, null))(5_000)).toBe(((micros - 1_000) / 1_000) ** 2);
  expect(mark.animationCount).toBe(0);
});

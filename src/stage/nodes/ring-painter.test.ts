import { expect, it } from 'vitest';
import { stopClock } from '../../runtime/testing/test-clock.ts';
import { FakeAnimatedElement } from '../testing/compositor.ts';
import { TimeoutRingPainter } from './ring-painter.ts';

const timer = { setAtMicros: 0, firesAtMicros: 40_000 };
const bearingAt = (rate) => ({
  trajectory: { atMillis: 0, micros: 0, rate, untilMicros: 1e9 },
  latencyMillis: 16,
  addMark: () => () => {},
});

const createRing = () => {
  stopClock(0);
  const attributes = { display: 'none' };
  const halves = [new FakeAnimatedElement(), new FakeAnimatedElement()];
  const element = {
    querySelectorAll: () => halves,
    setAttribute: (name, value) => Object.assign(attributes, { [name]: value }),
    removeAttribute: (name) => delete attributes[name],
  };
  return { attributes, halves, painter: new TimeoutRingPainter(element, element) };
};

it('shows the time that is left on two turning halves, without any frame', async () => {
  const { attributes, halves, painter } = createRing();
  expect(painter.turn(timer, 0, bearingAt(10))).toBe(true);
  await Promise.resolve();
  for (let millis = 0; millis < 4_400; millis += 130) {
    const visibleDegrees = halves
      .map((half) => half.commit()(millis))
      .reduce((sum, degrees) => sum + (degrees === null ? 0 : 180 + degrees), 0);
    expect(visibleDegrees).toBeCloseTo(Math.max(0, 360 * (1 - millis / 4_000)), 1);
  }
  expect(attributes).toEqual({ pathLength: '100000' });
});

it('does not turn a slow ring, or one without a trajectory', () => {
  const { painter } = createRing();
  expect(painter.turn(timer, 0, bearingAt(3))).toBe(false);
  expect(painter.turn(timer, 0, { trajectory: null, latencyMillis: 0 })).toBe(false);
});

it('puts the exact arc back in place of the halves', async () => {
  const { attributes, halves, painter } = createRing();
  painter.turn(timer, 0, bearingAt(10));
  await Promise.resolve();
  painter.draw(timer, 30_000, 35);
  expect(attributes).toEqual({ display: 'none', pathLength: '4' });
  expect(halves.map(({ isAnimated }) => isAnimated)).toEqual([false, false]);
});

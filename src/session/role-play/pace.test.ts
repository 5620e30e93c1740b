import { expect, it } from 'vitest';
import { createRolePlayClock } from './pace.ts';

const FRAME_MILLIS = 10;

const framesOf = (timesMicros: readonly number[]): number[] => {
  const pace = createRolePlayClock(timesMicros);
  const frames: number[] = [];
  for (let micros = pace(FRAME_MILLIS); micros !== null; micros = pace(FRAME_MILLIS))
    frames.push(micros);
  return frames;
};

it('shows every event in order, in seven seconds’ worth of frames', () => {
  const times = [30_000, 60_000, 2_000_000, 2_030_000, 5_000_000];
  const frames = framesOf([0, 0, ...times]);
  expect(frames).toEqual(frames.toSorted((one, other) => one - other));
  expect(frames.filter((each) => times.includes(each))).toEqual(times);
  expect((frames.length * FRAME_MILLIS) / 1_000).toBeCloseTo(7, 0);
});

it('ends at once if the step itself does the harm', () => {
  expect(framesOf([40_000, 40_000])).toEqual([]);
});

import { expect, test } from 'vitest';
import { type ClockTrajectory, microsOnTrajectory } from '../../session/playback/trajectory.ts';
import {
  type AnimationTimetable,
  joinTimetableToTrajectory,
  timetableBetween,
  virtualTimeShownAt,
} from './timetable.ts';

const END_MICROS = 10_000;
const trajectoryOf = (atMillis: number, micros: number, rate: number): ClockTrajectory => ({
  atMillis,
  micros,
  rate,
  untilMicros: 1e9,
});
const first = joinTimetableToTrajectory(
  [{ millis: 0, micros: 0 }],
  trajectoryOf(0, 0, 10),
  END_MICROS,
);
const samplesOf = (timetable: AnimationTimetable): readonly number[] =>
  Array.from({ length: 3_000 }, (_, step) => virtualTimeShownAt(timetable, 200 + 4 * step));

test('a mark that starts on the trajectory follows it, and stops at its end', () => {
  expect([0, 250, 1_000, 5_000].map((millis) => virtualTimeShownAt(first, millis))).toEqual([
    0,
    2_500,
    END_MICROS,
    END_MICROS,
  ]);
});

test.each([1, 5, 10, 30])('a change of rate to %i moves no mark back, and none jumps', (rate) => {
  const trajectory = trajectoryOf(200, 2_000, rate);
  const timetable = joinTimetableToTrajectory(
    timetableBetween(first, 200, 300),
    trajectory,
    END_MICROS,
  );
  const steps = samplesOf(timetable).map((micros, at, all) => micros - (all[at - 1] ?? 2_000));
  expect(Math.min(...steps)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...steps)).toBeLessThanOrEqual(4 * 2 * Math.max(10, rate));
  expect(virtualTimeShownAt(timetable, 300)).toBe(virtualTimeShownAt(first, 300));
  expect(virtualTimeShownAt(timetable, 3_000)).toBeCloseTo(
    Math.min(END_MICROS, microsOnTrajectory(trajectory, 3_000)),
  );
});

test('a mark waits where the clock must stop', () => {
  const trajectory = { ...trajectoryOf(0, 0, 10), untilMicros: 4_000 };
  expect(
    virtualTimeShownAt(
      joinTimetableToTrajectory([{ millis: 0, micros: 0 }], trajectory, END_MICROS),
      9_000,
    ),
  ).toBe(4_000);
});

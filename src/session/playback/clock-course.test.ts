import { expect, it } from 'vitest';
import { Helm, STANDING } from './clock-course.ts';

const courseAt = (atMillis, rate = 10, untilMicros = 1e9) => ({
  atMillis,
  micros: 10 * atMillis,
  rate,
  untilMicros,
});

const drawFrame = (helm, course) => {
  helm.countFrame(course.atMillis);
  helm.steer(course);
};

const steer = (...courses) => {
  const helm = new Helm();
  for (const course of courses) drawFrame(helm, course);
  return helm;
};

it('keeps a course while the clock follows it, and replaces it at another pace or end', () => {
  const first = courseAt(0);
  expect(steer(first, courseAt(16), courseAt(32, 10.1)).course).toBe(first);
  for (const next of [courseAt(16, 12), courseAt(16, 10, 5_000)])
    expect(steer(first, next).course).toBe(next);
});

it('owes a late frame what the course has promised, for a second at most', () => {
  const helm = steer(courseAt(0));
  expect([300, 60_000].map((millis) => helm.dueAt(millis).micros)).toEqual([3_000, 10_000]);
  expect(steer(courseAt(0, 10, 2_000)).dueAt(300).micros).toBe(2_000);
});

it('prepares flights only after a late frame, and forgets that frame', () => {
  const helm = steer(courseAt(0), courseAt(16));
  expect(helm.leadMicros).toBeNull();
  drawFrame(helm, courseAt(216));
  expect(helm.leadMicros).toBe(10 * (216 + 300));
  for (let millis = 232; millis < 10_000; millis += 16) drawFrame(helm, courseAt(millis));
  expect(helm.leadMicros).toBeNull();
});

it('reaches as far as a mark that is ahead of the course, until the run has moved', () => {
  const helm = steer(courseAt(0));
  expect(helm.reachMicros(16)).toBe(10 * (16 + 40));
  helm.marks.add((millis) => 2_000 + 5 * millis);
  helm.stand();
  expect([helm.course, helm.reachMicros(60)]).toEqual([STANDING, 2_500]);
  helm.reset(null);
  expect(helm.reachMicros(60)).toBe(0);
});

it('does not take the wait for an action’s panels as a late frame, while frames go on', () => {
  const helm = steer(courseAt(0));
  for (let millis = 16; millis < 200; millis += 16) helm.countFrame(millis);
  drawFrame(helm, courseAt(208));
  expect(helm.leadMicros).toBeNull();
});

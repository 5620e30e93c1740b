import { expect, it } from 'vitest';
import { STATIONARY_TRAJECTORY, TrajectoryHolder } from './trajectory.ts';

const trajectoryAt = (atMillis, rate = 10, untilMicros = 1e9) => ({
  atMillis,
  micros: 10 * atMillis,
  rate,
  untilMicros,
});

const drawFrame = (helm, trajectory) => {
  helm.countFrame(trajectory.atMillis);
  helm.steer(trajectory);
};

const BASIS = { run: {}, scenario: {}, jumpCount: 0, mode: 'free' };

const steer = (...trajectories) => {
  const helm = new TrajectoryHolder(() => BASIS);
  for (const trajectory of trajectories) drawFrame(helm, trajectory);
  return helm;
};

it('keeps a trajectory while the clock follows it, and replaces it at another pace or end', () => {
  const first = trajectoryAt(0);
  expect(steer(first, trajectoryAt(16), trajectoryAt(32, 10.1)).trajectory).toBe(first);
  for (const next of [trajectoryAt(16, 12), trajectoryAt(16, 10, 5_000)])
    expect(steer(first, next).trajectory).toBe(next);
});

it('owes a late frame what the trajectory has promised, for a second at most', () => {
  const helm = steer(trajectoryAt(0));
  expect([300, 60_000].map((millis) => helm.dueAt(millis).micros)).toEqual([3_000, 10_000]);
  expect(steer(trajectoryAt(0, 10, 2_000)).dueAt(300).micros).toBe(2_000);
});

it('prepares flights only after a late frame, and forgets that frame', () => {
  const helm = steer(trajectoryAt(0), trajectoryAt(16));
  expect(helm.leadMicros).toBeNull();
  drawFrame(helm, trajectoryAt(216));
  expect(helm.leadMicros).toBe(10 * (216 + 300));
  for (let millis = 232; millis < 10_000; millis += 16) drawFrame(helm, trajectoryAt(millis));
  expect(helm.leadMicros).toBeNull();
});

it('reaches as far as a mark that is ahead of the trajectory, until the run has moved', () => {
  let basis = BASIS;
  const helm = new TrajectoryHolder(() => basis);
  drawFrame(helm, trajectoryAt(0));
  expect(helm.reachMicros(16)).toBe(10 * (16 + 40));
  helm.addMark((millis) => 2_000 + 5 * millis);
  helm.stand();
  expect([helm.trajectory, helm.reachMicros(60)]).toEqual([STATIONARY_TRAJECTORY, 2_500]);
  basis = { ...BASIS, jumpCount: 1 };
  expect(helm.reachMicros(60)).toBe(0);
});

it.each([
  ['another run', { run: {} }, STATIONARY_TRAJECTORY],
  ['an action', { scenario: {} }, STATIONARY_TRAJECTORY],
  ['a seek', { jumpCount: 1 }, STATIONARY_TRAJECTORY],
  ['a search', { mode: 'held' }, STATIONARY_TRAJECTORY],
  ['a pause', { mode: 'off' }, null],
])('withdraws its trajectory after %s, without being told', (_, change, expected) => {
  let basis = BASIS;
  const helm = new TrajectoryHolder(() => basis);
  drawFrame(helm, trajectoryAt(0));
  basis = { ...BASIS, ...change };
  expect(helm.trajectory).toBe(expected);
});

it('does not take the wait for an action’s panels as a late frame, while frames go on', () => {
  const helm = steer(trajectoryAt(0));
  for (let millis = 16; millis < 200; millis += 16) helm.countFrame(millis);
  drawFrame(helm, trajectoryAt(208));
  expect(helm.leadMicros).toBeNull();
});

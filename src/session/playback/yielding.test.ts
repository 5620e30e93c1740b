import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { tickClock } from '../../runtime/testing/test-clock.ts';
import { createSession } from '../store.ts';
import { beginRun } from './begin-run.ts';
import { runTaskWithinBudget } from './run-within.ts';

const GOAL_MICROS = 2_000_000;
const scenario = { protocol: 'raft', seed: 3, nodes: 3, clients: [], script: [], untilMicros: 5e6 };

it('shows a run early on a slow computer, and reaches the same state in later frames', async () => {
  const quick = await beginRun(raft, scenario, GOAL_MICROS);
  expect(quick.nowMicros).toBe(GOAL_MICROS);

  tickClock(400);
  const run = await beginRun(raft, scenario, GOAL_MICROS);
  const session = createSession();
  session.open(raft, scenario, GOAL_MICROS, { run, isPausePressed: true });
  expect(run.nowMicros).toBeLessThan(GOAL_MICROS);
  while (session.store.getState().pendingSeek !== null) session.frame(16);
  expect([run.nowMicros, run.fingerprint()]).toEqual([GOAL_MICROS, quick.fingerprint()]);
});

it.each([
  [0, 100],
  [3, 4],
  [1_000, 1],
])('at %i ms for each step, takes %i steps of a task within 10 ms', (millis, count) => {
  let taken = 0;
  const task = (function* () {
    while (++taken < 100) yield;
  })();
  tickClock(millis);
  expect([runTaskWithinBudget(task, 10).done, taken]).toEqual([count === 100, count]);
});

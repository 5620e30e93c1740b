import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { leaderElection } from '../../protocols/leader-election/index.ts';
import { OPEN_SUBJECT } from '../../scenario/stories/subject.ts';
import { Run } from '../../sim/run/run.ts';
import { serversWithStatus } from '../testing/hasty-run.ts';
import { markedViolationOf } from './shown-harm.ts';

const PRESENT = 'Two leaders at once (expected)';
const PAST = /^At .*: Two leaders at once \(expected\)$/;

const labelOf = (run) => {
  const subject = { ...OPEN_SUBJECT, property: 'leader-election/one-leader' };
  return markedViolationOf({ run, subject, mode: 'paused', pendingSeek: null }, {})?.label;
};

const leadersOf = (run) =>
  serversWithStatus(run, 'up').filter(
    (id) => run.protocol.describeNode(run.world.node(id).state).leads,
  );

/** Crashes the leader, lets another win, and restarts the first. Returns the run when both lead. */
const bringLeaderBack = (seed) => {
  const run = Run.start(leaderElection, { ...freePlayOf(leaderElection).scenario, seed });
  run.advanceTo(2e6);
  const [node] = leadersOf(run);
  run.intervene({ kind: 'kill', node });
  run.advanceTo(5e6);
  run.intervene({ kind: 'restart', node });
  while (leadersOf(run).length < 2 && run.nowMicros < 7e6) run.advanceSome(7e6, 1);
  expect(labelOf(run)).toBe(PRESENT);
  return run;
};

it.each([1, 2, 3, 4, 5, 6])('dates two leaders as soon as one steps down (seed %i)', (seed) => {
  const run = bringLeaderBack(seed);
  for (const endMicros = run.nowMicros + 40_000; run.nowMicros < endMicros; ) {
    run.advanceTo(run.nowMicros + 250);
    if (leadersOf(run).length > 1) expect(labelOf(run)).toBe(PRESENT);
    else expect(labelOf(run)).toMatch(PAST);
  }
  expect(leadersOf(run)).toHaveLength(1);
});

it('dates two leaders if one is crashed at that very instant', () => {
  const run = bringLeaderBack(1);
  run.intervene({ kind: 'kill', node: leadersOf(run)[0] });
  expect(labelOf(run)).toMatch(PAST);
});

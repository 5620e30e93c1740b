import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { Run } from '../../sim/run/run.ts';
import { lookaheadOf } from './lookahead.ts';
import { runToCompletion } from './task.ts';

const { scenario } = raft.scenarios[0]!;

const startAt = (micros: number, given = scenario): Run => {
  const run = Run.start(raft, given, { monitors: false });
  run.advanceTo(micros);
  return run;
};

const lookahead = (run: Run) => lookaheadOf(run, run.eventCount, 1_000);

it('spreads a longer past over more steps', () => {
  const [short = 0, long = 0] = [1_000_000, 10_000_000].map(
    (micros) => [...lookahead(startAt(micros))].length,
  );
  expect(long).toBeGreaterThan(4 * short);
});

it('forgets the part of the past that an action has replaced', () => {
  const run = startAt(3_000_000);
  runToCompletion(lookahead(run));
  run.seekTo(1_500_000);
  run.intervene({ kind: 'kill', node: 'n3' });
  run.advanceTo(3_000_000);
  const [kept, fresh] = [run, startAt(3_000_000, run.scenario)].map((each) =>
    runToCompletion(lookahead(each)).log.outcomes.map(({ text }) => text),
  );
  expect(kept).toEqual(fresh);
});

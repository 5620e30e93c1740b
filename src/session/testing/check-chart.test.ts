import { expect, it } from 'vitest';
import { statechartTokensAt } from '../../narration/phases/tokens.ts';
import { raft } from '../../protocols/raft/index.ts';
import { charts } from '../../protocols/raft/teaching/charts.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { findChartMismatch } from './check-chart.ts';

const STORY = `# (ends 2 s)
with nodes 3, latency 10 ms, writeInParallel
0 s campaign n1
1 s disk n1 latency 60 ms
1 s cut n1>n3
1.001 s c1 put x=1 to n1`;

it('shows a Raft entry as stored until the leader’s own disk write completes its quorum', () => {
  const run = storyRun(raft, STORY);
  expect(findChartMismatch(run, charts[0])).toBeNull();
  const states = [1_070_999, 1_071_000].map((atMicros) => {
    run.seekTo(atMicros);
    expect(run.world.node('n1').state.context.commitIndex).toBe(2);
    return statechartTokensAt(run, charts[0], '2 1 x=1')[0].value;
  });
  expect(states).toEqual(['stored', 'committed']);
});

import { expect, it } from 'vitest';
import { swim } from '../../protocols/swim/index.ts';
import { charts } from '../../protocols/swim/teaching/charts.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { chartSubjectsAt, statechartTokensAt } from './tokens.ts';

it.each([
  ['', 'n1', 'alive'],
  ['0 ms crash n3', 'n3', 'failed'],
])('shows a member’s status after “%s”', (script, member, status) => {
  const run = storyRun(swim, `# (ends 4 s)\nwith nodes 4, latency 5 ms\n${script}`);
  expect(chartSubjectsAt(run, charts[0])).toMatchObject([{ subject: member }]);
  expect(statechartTokensAt(run, charts[0], member)[1]?.value).toBe(status);
});

import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { nakamoto } from '../index.ts';

const verdictAfter = (story: string) =>
  judgeRun(storyRun(nakamoto, story), { properties: ['nakamoto/keeps-up'] })[0];

it('does not guarantee catching up to a miner whose requests for blocks are lost', () => {
  const verdict = verdictAfter(`# (ends 4 s)
    with by-hand, interval 50 ms, seed 2
    0 ms isolate n1
    2 s  heal n2>n1`);
  expect(verdict).toMatchObject({ status: 'violated', promised: false });
});

it('sees a miner that never fetches missing blocks, also with difficulty adjustment', () => {
  const verdict = verdictAfter(`# Missing blocks (ends 4 s)
    with by-hand, interval 50 ms, seed 2, adjusts on
    without nakamoto/request-missing violates nakamoto/keeps-up
    0 ms isolate n1
    1 s  heal`);
  expect(verdict?.status).toBe('violated');
});

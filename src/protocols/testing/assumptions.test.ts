import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadProtocol } from '../index.ts';
import { storyRun } from './scenario-runs.ts';

it.each([
  {
    id: 'leader-election',
    property: 'leader-election/highest-wins',
    assumption: 'bounded message delay',
    story: `# (ends 3 s)
      with nodes 3, latency 8 ms to 22 ms, spread exponential, heartbeatInterval 100 ms, leaderTimeout 101 ms`,
  },
  {
    id: 'byzantine-generals',
    property: 'byzantine-generals/validity',
    assumption: 'bounded message delay',
    story: `# (ends 20 s)
      with nodes 4, latency 1 ms to 40 ms, spread pareto, round 50 ms, c1 put on x every 300 ms to 400 ms`,
  },
  {
    id: 'transactional-replication',
    property: 'linearizable',
    assumption: 'each request is sent once',
    story: `# (ends 1 s)
      with nodes 3, first all, deadlocks wait-die, c1 c2 put get on x every 50 ms to 100 ms`,
  },
  {
    id: 'abd',
    property: 'linearizable',
    assumption: 'attempts 1',
    story: `# (ends 3 s)
      with nodes 3, latency 1 ms to 40 ms, attempts 4, timeout 100 ms, c1 c2 c3 put get on x every 10 ms to 50 ms`,
  },
  {
    id: 'snapshot',
    property: 'snapshot/consistent-cut',
    assumption: 'FIFO links',
    story: `# (ends 1 s)
      with nodes 2, reliableChannels off, transferInterval 0 ms, latency 10 ms
      10 ms c1 snapshot to n1, c2 transfer n2=30 to n1
      25 ms deliver n1>n2#2`,
  },
])(
  '$id does not guarantee $property without $assumption',
  async ({ id, property, assumption, story }) => {
    const run = storyRun(await loadProtocol(id), story);
    expect(judgeRun(run, { properties: [property] })).toMatchObject([
      { holds: false, promised: false, assumption: expect.stringContaining(assumption) },
    ]);
  },
);

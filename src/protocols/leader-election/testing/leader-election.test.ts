import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { describedIn, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { leaderElection } from '../index.ts';

describe.each(['bully', 'ring', 'ring, ringOrder descending'])('the algorithm %s', (algorithm) => {
  const play = (script: string) =>
    storyRun(leaderElection, `# (ends 4 s)\nwith even, algorithm ${algorithm}\n${script}`);

  it.each([
    ['the highest survivor', '100 ms crash n5 n4 n2', 'n3'],
    ['a sole survivor', '100 ms crash n2 n3 n4 n5', 'n1'],
  ])('elects %s', (_, script, leader) => {
    const run = play(script);
    expect(describedIn(run, 'n1').value).toBe(`leader ${leader}`);
    expect(run.broken).toEqual([]);
  });

  it('elects a higher server that restarts', () => {
    const run = play('100 ms crash n4 n5\n2 s restart n4');
    expect(describedIn(run, 'n1').value).toBe('leader n4');
    expect(judgeRun(run, { properties: ['leader-election/liveness'] })).toMatchObject([
      { holds: true, promised: true },
    ]);
    // In a ring, the predecessor steps down when it forwards the higher ID.
    expect(verdictOf(run, 'leader-election/one-leader')).toBe(algorithm !== 'bully');
  });

  it('sends few messages when every reply misses its timeout, and recovers afterwards', () => {
    const run = play('with latency 40 ms, coldStart on\n1 s link *>* latency 10 ms');
    expect(run.eventCount).toBeLessThan(2_000);
    expect(describedIn(run, 'n1').value).toBe('leader n5');
  });

  it('has two leaders during a partition and one after it', () => {
    const run = play('100 ms partition n1 n2 | n3 n4 n5\n3.5 s heal');
    expect(verdictOf(run, 'leader-election/one-leader')).toBe(false);
    expect(verdictOf(run, 'leader-election/liveness')).toBe(true);
    expect(describedIn(run, 'n2').value).toBe('leader n5');
  });
});

it.each([
  {
    property: 'one-leader',
    assumption: 'no network partitions',
    script: `with nodes 3
      10 ms partition n1 n2 | n3
      20 ms fire suspicion of n2
      190 ms heal`,
  },
  ...['agreement', 'highest-wins'].map((property) => ({
    property,
    assumption: 'crash-stop failures',
    script: `50 ms crash n5
      100 ms fire suspicion of n4
      145 ms restart n5`,
  })),
])('reports a brief violation of $property', ({ assumption, property, script }) => {
  const run = storyRun(leaderElection, `# (ends 400 ms)\nwith even\n${script}`);
  expect(judgeRun(run, { properties: [`leader-election/${property}`] })).toMatchObject([
    { holds: false, promised: false, assumption: expect.stringContaining(assumption) },
  ]);
});

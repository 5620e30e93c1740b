import { describe, expect, it } from 'vitest';
import { CRITERIA } from '../check/judge.ts';
import { leases } from '../protocols/leases/index.ts';
import { storyRun } from '../protocols/testing/scenario-runs.ts';
import { replay } from './replay.ts';
import { targetNamed, targetNames } from './target.ts';
import { plainRaft, planFor } from './testing/plans.ts';

const { protocol } = planFor(plainRaft(), 'any');

describe('a search target', () => {
  it('can be any monitor, all invariants together, or a consistency criterion', () => {
    const names = targetNames(protocol);
    expect(names).toEqual([
      'any',
      ...protocol.monitors.map(({ id }) => id),
      ...CRITERIA,
      'convergence',
      'guaranteed',
    ]);
    for (const name of names) expect(targetNamed(protocol, name)?.id).toBe(name);
    expect(targetNamed(protocol, 'correctness')).toBeNull();
  });

  it('that is a coverage check is reached at its first match', () => {
    const { target } = planFor(plainRaft(), 'raft/leader-elected');
    const result = replay(protocol, plainRaft(), target);
    if (result.kind !== 'shown') throw new Error('No leader was elected.');
    expect(result.sighting.sentence).toMatch(/leads term 1/);
    const early = { ...plainRaft(), untilMicros: result.sighting.atMicros - 1 };
    expect(replay(protocol, early, target).kind).toBe('not shown');
  });

  it('that covers any property names the one violated', () => {
    const { target } = planFor(plainRaft(), 'any');
    const result = replay(protocol, { ...plainRaft(['raft/majority']), seed: 2 }, target);
    expect(result).toMatchObject({ sighting: { verdict: 'raft/election-safety' } });
  });

  it('cannot be reached in an invalid scenario', () => {
    const { target } = planFor(plainRaft(), 'any');
    const script = [{ atMicros: 5, intervention: { kind: 'drop', message: 'n1>n2#9' } }] as const;
    expect(replay(protocol, { ...plainRaft(), script }, target).kind).toBe('unrunnable');
  });
});

it('counts a violation of timed safety that closely follows a delayed message', () => {
  const { scenario } = storyRun(
    leases,
    `# A late grant (ends 1 s)
with two-workers
without leases/count-from-request violates leases/mutual-exclusion
100 ms c1 add x 1
125 ms delay n1>n3#1 by 20 ms, pause n3, c2 add x 10
560 ms resume n3`,
  ).world;
  expect(replay(leases, scenario, { kind: 'any', id: 'any' })).toMatchObject({
    sighting: { verdict: 'leases/mutual-exclusion' },
  });
});

import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parseStory } from '../../story/parse-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { runAndReport } from './report.ts';
import { reportText } from './text.ts';

const simulate = async (
  id: string,
  end: string,
  lines: string,
  changes: Partial<Scenario> = {},
) => {
  const protocol = (await loadProtocol(id))!;
  const parsed = parseStory(`# Test (ends ${end})\n${lines}`, vocabularyOf(protocol));
  if (parsed.kind === 'problems') throw new Error(JSON.stringify(parsed.problems));
  const scenario = { ...parsed.story.scenario, ...changes };
  const report = runAndReport({
    protocol,
    scenario,
    seed: scenario.seed,
    untilMicros: scenario.untilMicros,
  });
  const verdict = (property: string) => report.verdicts.find((each) => each.id === property)!;
  return { ...report, verdict, text: reportText(report, protocol) };
};

describe('a commit followed by a crash', () => {
  it.each([
    ['is idle', ''],
    ['is writing a later entry', '395 ms disk n2 latency 200 ms, c3 put z=9 to n2'],
  ])('is judged if the disk %s', async (_, extra) => {
    const { verdict } = await simulate(
      'raft',
      '1 s',
      `with by-hand, seed 7, nodes 3, clients 3, timeout 3 s
      with electionTimeoutMinimum 2 s, electionTimeoutMaximum 3 s
      without raft/commit-only-own-term
      20 ms campaign n2
      100 ms cut n2>n1 n2>n3
      150 ms c1 put a=old to n2
      170 ms crash n2
      180 ms campaign n3
      260 ms cut n3>n1
      270 ms c2 put a=new to n3
      300 ms crash n3
      310 ms restart n2, heal
      320 ms campaign n2
      350 ms campaign n2
      ${extra}
      420 ms crash n2
      440 ms restart n3
      480 ms campaign n3
      520 ms campaign n3`,
    );
    expect(verdict('raft/leader-completeness').holds).toBe(false);
    expect(verdict('raft/state-machine-safety').holds).toBe(false);
  });

  it('raises no alarm if the only copy never reached the disk', async () => {
    const { asExpected, verdict } = await simulate(
      'raft',
      '3 s',
      `with nodes 2, founders 1, disks 50 ms, attempts 1
      1 s c1 put a=1 to n1
      1.03 s crash n1
      1.1 s restart n1
      2 s c2 put a=2 to n1`,
    );
    expect([asExpected, verdict('raft/entry-committed').holds]).toEqual([true, true]);
  });
});

it('PBFT owes no progress on a request that only one backup knows', async () => {
  const { verdict } = await simulate(
    'pbft',
    '12 s',
    `with nodes 4, attempts 1
    0 s partition n3 c1 | n1 n2 n4
    50 ms c1 put a=1 to n3
    2 s heal`,
  );
  expect(verdict('pbft/somebody-can-be-served').status).toBe('undecided');
});

describe('a Nakamoto reorganisation', () => {
  const fork = (writes: string) =>
    simulate(
      'nakamoto',
      '14 s',
      `with nodes 4, clients 2, interval 200 ms, confirmations 2
    3 s partition n1 n2 c1 | n3 n4 c2
    ${writes}
    11 s heal`,
    );

  it('loses no write if it undoes only empty blocks', async () => {
    const { verdict } = await fork('0.2 s c1 put a=1 to n1');
    expect(verdict('nakamoto/confirmed-stays').holds).toBe(false);
    expect(verdict('no-lost-writes').holds).toBe(true);
  });

  it('violates durability, which is not guaranteed, if it undoes a confirmed write', async () => {
    const { asExpected, text, verdict } = await fork('4 s c1 put a=1 to n1, c2 put b=1 to n3');
    expect(verdict('no-lost-writes')).toMatchObject({ holds: false, promised: false });
    expect(verdict('nakamoto/confirmed-stays').promised).toBe(false);
    expect(text).toContain('violated, but not guaranteed');
    expect(asExpected).toBe(false);
  });
});

describe.each(['raft', 'multi-paxos'])('a membership change in %s', (id) => {
  const shrink = (crashed: string) =>
    simulate(
      id,
      '6 s',
      `with nodes 5, c2 put on a every 300 ms${id === 'raft' ? ', steady, membershipChange joint' : ''}
    10 ms campaign n1
    0.5 s c1 administer members n1 n2 n3
    4 s crash ${crashed}`,
    );

  it('keeps its leader while a quorum of members runs, and loses no write', async () => {
    const { leaderless, verdict } = await shrink('n3 n4 n5');
    expect(leaderless.map(({ because }) => because)).toEqual(['start']);
    expect(verdict('no-lost-writes')).toMatchObject({ holds: true, promised: true });
    // The story has no reads.
    for (const property of ['linearizable', 'sequential'])
      expect(verdict(property)).toMatchObject({ isVacuous: true, promised: true });
  });

  it('does not count former members towards a quorum', async () => {
    expect((await shrink('n2 n3')).leaderless.at(-1)).toMatchObject({
      fromMicros: 4_000_000,
      untilMicros: null,
    });
  });
});

it.each(['abd', 'dynamo', 'gossip', 'two-phase-commit'])(
  '%s reports no time without a leader',
  async (id) => {
    expect((await simulate(id, '1 s', '0.1 s c1 put a=1')).leaderless).toEqual([]);
  },
);

it('a property that was not checked does not apply, and still satisfies "expect safe"', async () => {
  const { asExpected, verdict } = await simulate('raft', '1 s', 'with latency 400 ms\nexpect safe');
  for (const name of ['leaders-last', 'lease-exclusive', 'somebody-can-be-served'])
    expect(verdict(`raft/${name}`).holds).toBeNull();
  expect(asExpected).toBe(true);
});

describe('skipped steps', () => {
  it('are reported with their reasons', async () => {
    const { skipped, text } = await simulate(
      'raft',
      '1 s',
      '1 ms crash leader\n2 ms crash n1\n3 ms crash n1',
    );
    expect(skipped.map(({ reason }) => reason)).toEqual([
      'There is no leader at that time.',
      'n1 has already crashed.',
    ]);
    expect(text).toContain('skipped "crash leader" at 0.001 s');
  });

  it('include a missing message only if the script predates a protocol correction', async () => {
    const script = '5 ms drop n1>n2#40';
    expect((await simulate('raft', '1 s', script, { revision: 1 })).skipped[0]?.reason).toContain(
      'n1>n2#40',
    );
    await expect(simulate('raft', '1 s', script)).rejects.toThrow('n1>n2#40');
  });
});

describe('Dynamo', () => {
  it('reports a tombstone beside a value as siblings, and converges key by key', async () => {
    const { verdict } = await simulate(
      'dynamo',
      '5 s',
      `0.1 s c1 put a=1
      0.3 s c1 get a, c2 get a
      0.6 s c1 delete a, c2 put a=2
      2 s c3 get a`,
    );
    expect(verdict('linearizable').sentence).toContain('siblings');
    expect(verdict('convergence').holds).toBe(true);
  });
});

it('a write that reads miss is lost once the logs have forked, even if a replica still has it', async () => {
  const protocol = (await loadProtocol('primary-backup'))!;
  const { scenario } = protocol.scenarios.find(({ id }) => id === 'stale-read')!;
  const isDurable = (monitors: typeof protocol.monitors) => {
    const run = Run.start({ ...protocol, monitors }, scenario);
    run.advanceTo(scenario.untilMicros);
    return judgeRun(run, { properties: ['no-lost-writes'] })[0]?.holds;
  };
  const fork = {
    id: 'test/agreement',
    kind: 'always',
    title: '',
    claim: '',
    citation: protocol.paper,
    detectsFork: true,
    watch: () => () => ({ nodes: [], sentence: '' }),
  } as const;
  expect([isDurable([]), isDurable([fork])]).toEqual([true, false]);
});

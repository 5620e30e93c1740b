import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { isVacuouslyTrue } from '../../check/run/property-verdict.ts';
import { loadProtocol } from '../index.ts';
import { storyRun } from './scenario-runs.ts';

const judge = async (id: string, story: string) => {
  const run = storyRun((await loadProtocol(id.split('/')[0]!))!, story);
  run.advanceTo(run.scenario.untilMicros);
  return judgeRun(run, { properties: [id] })[0];
};
const FAST = 'latency 10 ms, disks 1 ms';

it.each([
  ['zab/liveness', `with nodes 5, ${FAST}\n0 ms isolate n5 from n2 n3 n4`],
  ['viewstamped-replication/liveness', `with nodes 3, ${FAST}\n0 ms cut n2>n1\n0 ms cut n3>n1`],
  [
    'chandra-toueg/termination',
    `with nodes 5, ${FAST}\n0 ms isolate n1 from n3 n4 n5\n10 ms put x=1 via n2`,
  ],
])('reports a stall of %s in a partial partition, without a guarantee', async (id, script) => {
  expect(await judge(id, `# (ends 9 s)\n${script}`)).toMatchObject({
    status: 'violated',
    promised: false,
    assumption: expect.stringContaining('partial partition'),
  });
});

it('counts the elections behind a verdict, and is pending without a quorum', async () => {
  const story = `# (ends 4 s)\nwith nodes 3, ${FAST}\n1 s crash leader`;
  expect(await judge('raft/somebody-can-be-served', story)).toMatchObject({
    status: 'holds',
    evidence: { count: 2, text: '2 periods without a leader, each ended' },
  });
  expect(await judge('raft/somebody-can-be-served', `${story}\n3 s crash leader`)).toMatchObject({
    status: 'undecided',
    sentence:
      'Pending: no leader with a quorum is serving requests; n2 and n3 are down, so no server reaches a quorum.',
  });
});

const DEADLOCK = `# (ends 60 s)
with algorithm maekawa, nodes 3, latency 45 ms
without relinquish
0 ms c1 lock to n1, c2 lock to n2, c3 lock to n3`;

it('reports a deadlock over wide-area links', async () => {
  const verdict = await judge('mutual-exclusion/liveness', DEADLOCK);
  expect(verdict).toMatchObject({ status: 'violated', assumption: null });
  expect(verdict).not.toHaveProperty('isExcused');
});

const PAUSED_HOLDER = `with algorithm central, nodes 3
10 ms c1 lock to n2
50 ms pause n2
60 ms c2 lock to n3`;
const SLOW_CLOCK = 'disk n2 {"skewMillis": -500}';

it.each([
  ['mutual-exclusion/liveness', PAUSED_HOLDER, 'with a pause of n2'],
  ['swim/recovery', 'with loss 1', 'with 100% message loss'],
  ['raft/somebody-can-be-served', 'with loss 1', 'with 100% message loss'],
  ['clock-sync/accuracy', `with nodes 3, ${SLOW_CLOCK}\n0 ms isolate n2`, 'servers are cut'],
  [
    'clock-sync/monotonicity',
    `with textbook, nodes 2, ${SLOW_CLOCK}\n1.05 s crash n2\n1.06 s restart n2`,
    'after n2 restarted at 1.060 s',
  ],
])(
  'reports a violation of %s, names its cause and still satisfies `expect safe`',
  async (id, script, cause) => {
    const verdict = await judge(id, `# (ends 10 s)\n${script}`);
    expect(verdict).toMatchObject({
      status: 'violated',
      promised: false,
      sentence: expect.stringContaining(cause),
    });
    expect(isVacuouslyTrue(verdict!, 1)).toBe(true);
  },
);

it('does not let an excused stall hide a later one that breaks the guarantee', async () => {
  const story = DEADLOCK.replace('latency 45 ms', 'latency 10 ms');
  const verdict = await judge(
    'mutual-exclusion/liveness',
    `${story}\n1 s pause n1\n20 s resume n1`,
  );
  expect(verdict?.atMicros).toBeGreaterThan(20_000_000);
  expect(verdict).not.toHaveProperty('isExcused');
});

it('counts a request that never reached a server', async () => {
  const script = '10 ms c1 put x=1\n1 s partition n1 n2 n3 | c1\n2 s c1 put x=2';
  const story = `# (ends 10 s)\nwith nodes 3\n${script}`;
  expect(await judge('multi-master/somebody-can-be-served', story)).toMatchObject({
    sentence: 'Pending: c1#2 was never answered.',
    evidence: { text: '1 of 2 requests answered' },
  });
});

it('does not count an uncontended lock as evidence of its ordering', async () => {
  const story = '# (ends 2 s)\nwith algorithm central, nodes 3\n10 ms c1 lock to n2';
  expect(await judge('mutual-exclusion/ordering', story)).toMatchObject({
    status: 'not-applicable',
  });
});

it('does not judge election safety before any election', async () => {
  expect(await judge('raft/election-safety', '# (ends 50 ms)\nwith nodes 3')).toMatchObject({
    status: 'not-applicable',
    evidence: null,
  });
});

it('still checks that SWIM’s groups merge when a clock drifts slightly', async () => {
  const script = '0 ms clock n2 rate 1.002\n100 ms partition n1 n2 | n3 n4\n1.5 s heal';
  const story = `# (ends 8 s)\nwith nodes 4, latency 10 ms\n${script}`;
  expect(await judge('swim/recovery', story)).toMatchObject({ status: 'violated' });
});

it('awaits a CRDT update only from its issue until its delivery', async () => {
  const story = (ends: string) => `# (ends ${ends})\nwith nodes 3, ${FAST}\n100 ms put x=1 via n1`;
  expect(await judge('crdt/eventual-delivery', story('115 ms'))).toMatchObject({
    status: 'undecided',
  });
  expect(await judge('crdt/eventual-delivery', story('1 s'))).toMatchObject({ status: 'holds' });
});

it.each([
  [
    'crdt/eventual-delivery',
    'with nodes 5\n1 s crash n5\n2 s c1 add likes 1 to n1',
    /n5 is down, and this property is judged only while all 5/,
  ],
  [
    'viewstamped-replication/liveness',
    'with nodes 3\n1 s crash n1 n2\n2 s restart n1 n2',
    /n1 and n2 lost their memory.*the group has stopped/,
  ],
])('says which premise of %s is false', async (id, script, reason) => {
  expect((await judge(id, `# (ends 4 s)\n${script}`))?.sentence).toMatch(reason);
});

it.each([
  ['chain-replication/somebody-can-be-served', 'with nodes 4\n1 s crash n2\n1.1 s c1 put x=1'],
  ['casper/finalises', 'with nodes 4'],
])('finds that %s holds while the cluster makes progress', async (id, script) => {
  expect(await judge(id, `# (ends 6 s)\n${script}`)).toMatchObject({ status: 'holds' });
});

it('excuses a stall behind a write that outlasts its slow disk', async () => {
  const script =
    '1 s disk n1 latency 5 s\n1.1 s c1 transaction a=1 b=2 to n1\n1.5 s disk n1 latency 1 ms';
  expect(
    await judge('two-phase-commit/somebody-can-be-served', `# (ends 9 s)\nwith nodes 4\n${script}`),
  ).toMatchObject({
    isExcused: true,
    assumption: expect.stringContaining('n1’s disk write of up to 5 s'),
  });
});

it.each(['fake-sync', 'lose-unsynced'])(
  'keeps guarantees after %s with no write in progress',
  async (verb) => {
    const story = `# (ends 2 s)\nwith nodes 3\n1 s crash n1, ${verb} n1\n1.2 s restart n1`;
    expect(await judge('raft/election-safety', story)).toMatchObject({ promised: true });
  },
);

it('compares only the learners of Paxos', async () => {
  const run = storyRun(
    (await loadProtocol('paxos'))!,
    '# (ends 3 s)\nwith nodes 7, roles apart\n100 ms c1 propose 1 to n1',
  );
  expect(judgeRun(run, { properties: ['convergence'] })[0]?.status).toBe('holds');
});

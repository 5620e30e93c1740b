import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadProtocol } from '../index.ts';
import { storyRun } from './scenario-runs.ts';

const statusOf = async (protocol: string, script: string, id = 'no-lost-writes') => {
  const run = storyRun((await loadProtocol(protocol))!, `# (ends 2 s)\n${script}`);
  return judgeRun(run, { properties: [id] })[0]?.status;
};

const asynchronous = `with by-hand, acknowledge "none", failover order, shipDelay 100 ms
  100 ms c1 put x=1 to n1`;
const removed = `with by-hand, k 1
  20 ms c1 put x=1 to n1
  36 ms drop n1>n2#1
  60 ms remove n1`;

it.each([
  ['only a crashed, deposed primary holds', 'primary-backup', `${asynchronous}\n125 ms crash n1`],
  ['only an isolated, deposed primary holds', 'primary-backup', `${asynchronous}\n125 ms part n1`],
  ['was on a removed server', 'chain-reaction', removed],
  ['was gone before its key was written again', 'chain-reaction', `${removed}\n1 s c2 put x=2`],
  [
    'was on disks that were all wiped',
    'multi-paxos',
    'with nodes 3, clients 1\n600 ms c1 put x=1\n1.5 s crash n1 n2 n3\n1.6 s wipe n1, wipe n2, wipe n3',
  ],
  [
    'is an overwritten increment',
    'leases',
    `with nodes 4, latency 10 ms, disks 1 ms
    without fencing
    100 ms c1 add x 1 to n3
    170 ms pause n3, c2 add x 10 to n4
    700 ms resume n3`,
  ],
  [
    'loses to a write that completed before it began',
    'crdt',
    `with nodes 2, latency 10 ms
    0 ms partition n1 c1 | n2 c2, clock n2 rate 0.2
    20 ms c1 put x=1 to n1
    100 ms c1 put x=2 to n1
    200 ms c2 put x=3 to n2
    300 ms heal`,
  ],
])('sees the loss of an unread write that %s', async (_, protocol, script) => {
  expect(await statusOf(protocol, script)).toBe('violated');
});

it.each(['cops', 'crdt', 'multi-master'])('%s loses nothing when writes overlap', async (id) => {
  const script = 'with nodes 2, latency 10 ms\n20 ms c1 put x=1 to n1, c2 put x=2 to n2';
  expect(await statusOf(id, script)).toBe('holds');
});

it.each(['raft', 'multi-paxos', 'zab'])('%s keeps a write that is only in logs', async (id) => {
  const script = 'with nodes 3\n600 ms c1 put x=1\n1.5 s crash n1 n2 n3\n1.9 s restart n1';
  expect(await statusOf(id, script)).toBe('holds');
});

const threeSites = 'with nodes 3, clients 2, latency 10 ms';

it('keeps reporting a write that lost a conflict at its replicas after the key is written again', async () => {
  const script = `${threeSites}
    20 ms c1 put y=1 to n3
    100 ms c2 put y=2 to n1
    500 ms c1 put y=3 to n3`;
  expect(await statusOf('partial-replication', script)).toBe('violated');
});

it('does not take a stale read for a loss while the write is queued at a site that is not a replica', async () => {
  const script = `${threeSites}
    0 ms partition n1 c1 | n2 n3 c2
    20 ms c1 put y=1 to n1
    200 ms c2 get y to n2`;
  expect(await statusOf('partial-replication', script)).toBe('holds');
});

it('leaves a criterion unjudged when it has no case to examine', async () => {
  expect(await statusOf('raft', '600 ms c1 get x')).toBe('not-applicable');
  expect(await statusOf('raft', '600 ms c1 put x=1', 'linearizable')).toBe('not-applicable');
});

it('finds a causal violation that only a multi-key read reveals', async () => {
  const script = (
    rules: string,
  ) => `with nodes 4, clients 3, dataCentres 2, latency 10 ms, resend 1 s
    ${rules}
    20 ms c1 put post=hi to n1
    35 ms delay n1>n3#1 by 300 ms
    60 ms c2 get post to n1, c2 put comment=ok to n2
    200 ms c3 getAll post | comment to n4`;
  expect(await statusOf('cops', script('without cops/context'), 'causal')).toBe('violated');
  expect(await statusOf('cops', script(''), 'causal')).toBe('holds');
});

it('finds a long fork in multi-key reads', async () => {
  const script = `with nodes 2, latency 10 ms
    0 ms partition n1 c1 | n2 c2
    20 ms c1 put x=1 to n1, c2 put y=1 to n2
    100 ms c1 getAll x | y to n1, c2 getAll x | y to n2`;
  expect(await statusOf('cops', script, 'sequential')).toBe('violated');
  expect(await statusOf('cops', script, 'causal')).toBe('holds');
});

import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { SharedList } from '../../../kit/internal.ts';
import { DrivenNode } from '../../../kit/testing/driven-node.ts';
import { describedIn, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import type { Transaction } from '../algorithm/history.ts';
import { zabNode } from '../algorithm/zab.ts';
import { zab } from '../index.ts';

const transaction: Transaction = {
  zxid: { epoch: 1, counter: 1 },
  request: { client: 'c1', sequence: 1 },
  operation: { kind: 'put', key: 'x', value: '1' },
  changes: [{ key: 'x', value: '1' }],
  result: { kind: 'done' },
};
const notification = (leader: string, role: 'looking' | 'leading') =>
  ({
    type: 'notification',
    round: 1,
    role,
    vote: { leader, epoch: 0, zxid: { epoch: 0, counter: 0 } },
  }) as const;
const createNode = () => new DrivenNode(zab, zabNode);
const connect = (node: ReturnType<typeof createNode>, leader: string) =>
  node
    .deliver(leader, notification(leader, 'leading'))
    .deliver(leader, { type: 'newEpoch', epoch: 1 });
const prospectiveLeader = () =>
  createNode()
    .deliver('n2', notification('n1', 'looking'))
    .fire('finalize')
    .deliver('n2', { type: 'cepoch', epoch: 4 });
const ackEpoch = {
  type: 'ackEpoch',
  epoch: 5,
  currentEpoch: 1,
  history: SharedList.of(transaction),
  isPromise: true,
} as const;

it('adopts a follower’s more recent history and delivers it only after synchronisation', () => {
  const node = prospectiveLeader().deliver('n2', ackEpoch);
  expect([
    node.stored?.currentEpoch,
    node.stored?.history.length,
    node.readonlyState.delivered,
  ]).toEqual([5, 1, 0]);
  node.deliver('n2', { type: 'ackLeader', epoch: 5, length: 1, zxid: transaction.zxid });
  expect(node.readonlyState.store.values.get('x')).toBe('1');
});

it('counts a follower’s promise for only one of two leaders that propose the same epoch', () => {
  const follower = connect(createNode(), 'n2');
  expect(follower.message('ackEpoch')?.isPromise).toBe(true);
  expect(connect(follower.fire('syncTimeout'), 'n3').message('ackEpoch')?.isPromise).toBe(false);
  expect(
    prospectiveLeader().deliver('n2', { ...ackEpoch, isPromise: false }).readonlyState.phase,
  ).toBe('discovery');
});

it('keeps acknowledged proposals when an old NEWLEADER arrives after reconnecting', () => {
  const newLeader = {
    type: 'newLeader',
    epoch: 1,
    after: 0,
    transactions: [],
    truncates: false,
  } as const;
  const node = connect(createNode(), 'n3')
    .deliver('n3', newLeader)
    .deliver('n3', { type: 'propose', epoch: 1, after: 0, transactions: [transaction] });
  connect(node.fire('syncTimeout'), 'n3').deliver('n3', newLeader);
  expect(node.message('ackLeader')?.length).toBe(1);
});

const run = (script: string) => storyRun(zab, `# Test (ends 3.5 s)\nwith small\n${script}`);

it('does not guarantee a leader while the best candidate reaches only one server', () => {
  const result = run('with nodes 5\n1 ms isolate n5 from n2 n3 n4');
  expect(verdictOf(result, 'zab/leader-established')).toBe(false);
  expect(result.broken).toMatchObject([
    { monitor: { id: 'zab/liveness' }, assumption: expect.stringContaining('partial partition') },
  ]);
});

it('requires a leader on the majority side of a complete partition', () => {
  const drops = Array.from({ length: 600 }, (_, step) => `${5 * step} ms drop newEpoch`);
  expect(verdictOf(run(`0 ms isolate n3\n${drops.join('\n')}`), 'zab/liveness')).toBe(false);
});

it('allows for the wait for a better vote in its liveness deadline', () => {
  const result = run('with finalizeWait 3 s');
  expect([describedIn(result, 'n3').role, result.broken]).toEqual(['Leader', []]);
});

it('guarantees durability and every consistency criterion except linearizability', () => {
  const verdicts = judgeRun(run('200 ms c1 put x=1, c1 get x'));
  const excluded = verdicts.filter(({ kind, promised }) => kind === 'history' && !promised);
  expect(excluded.map(({ id }) => id)).toEqual(['linearizable']);
});

it('counts a write as durable while restarted servers have yet to deliver it', () => {
  const result = run(
    '200 ms isolate n1, c1 put x=1 to n3\n300 ms c2 get x to n1\n400 ms crash all\n3.49 s restart all',
  );
  expect([verdictOf(result, 'linearizable'), verdictOf(result, 'no-lost-writes')]).toEqual([
    false,
    true,
  ]);
});

it.each([
  [
    'a client crashes',
    '200 ms isolate n1, c1 put x=1 to n3\n280 ms crash c1, restart c1\n300 ms c1 get x to n1',
  ],
  [
    'clients keep one zxid per key',
    `with tokens key
200 ms isolate n1, c1 put x=1 to n3, c1 put y=1 to n3
310 ms c2 get y to n3, c2 get x to n1`,
  ],
])('does not guarantee sequential consistency if %s', (_, script) => {
  expect(judgeRun(run(script), { properties: ['sequential'] })).toMatchObject([
    { holds: false, promised: false },
  ]);
});

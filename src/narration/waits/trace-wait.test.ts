import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { describeClientWait, listWaitStepsAsText } from './describe-wait.ts';
import { startWithLatencyMatrix } from './testing/measure-write.ts';
import { traceRequestWait } from './trace-wait.ts';
import { formatWaitDuration } from './wait-time.ts';

const write = {
  kind: 'operation',
  client: 'c1',
  to: 'n1',
  operation: { kind: 'put', key: 'x', value: '1' },
};

/** Plays actions, given with their times in milliseconds, on links of 10 ms. */
const play = async (protocol, actions, changes = {}) => {
  const run = await startWithLatencyMatrix({ protocol }, () => 10_000, changes);
  for (const [millis, action] of actions) {
    run.advanceTo(1_000_000 + 1_000 * millis);
    run.intervene(action);
  }
  run.advanceTo(5_000_000);
  return run;
};

const at = (kind, node) => ({ kind, node });

it.each([
  ['a disk', [], { diskMicros: [3_000, 3_000] }, ' and 3 ms on disk'],
  [
    'a paused server',
    [
      [5, at('pause', 'n1')],
      [40, at('resume', 'n1')],
    ],
    {},
    ' and 30 ms paused',
  ],
  [
    'a held message',
    [
      [5, { kind: 'hold' }],
      [40, { kind: 'release' }],
    ],
    {},
    ' and 30 ms held',
  ],
  [
    'a busy CPU',
    [],
    { diskMicros: [3_000, 3_000], costs: { writeMicros: 7_000 } },
    ', 3 ms on disk and 7 ms queued',
  ],
  [
    'a timeout that expires during a pause',
    [
      [1, at('kill', 'n1')],
      [100, at('pause', 'c1')],
      [600, at('resume', 'c1')],
    ],
    {},
    ', 100 ms paused and 500 ms for a timeout',
  ],
])('tells %s from the network', async (_, actions, changes, rest) => {
  const run = await play('multi-master', [[0, write], ...actions], changes);
  expect(describeClientWait(traceRequestWait(run, 'c1#1')).division).toBe(
    `That is 20 ms between client and server${rest}.`,
  );
});

it('says whom a client asked after its timeout, and lists the lost request', async () => {
  const wait = traceRequestWait(
    await play('multi-master', [
      [0, at('kill', 'n1')],
      [0, write],
    ]),
    'c1#1',
  );
  expect(describeClientWait(wait).remarks).toEqual([
    'c1 waited 500 ms for its timeout, and then asked n2.',
  ]);
  expect(listWaitStepsAsText(wait)).toContain('c1 to n1, put x=1, lost');
});

it('says after how long a client gave up', async () => {
  const run = await play('abd', [
    [0, at('kill', 'n1')],
    [0, write],
  ]);
  expect(describeClientWait(traceRequestWait(run, 'c1#1')).title).toBe('c1 gave up after 500 ms');
});

it.each([
  [[at('kill', 'n1')], 'Meanwhile, n1 was down from the start.'],
  [
    ['n2', 'n3'].map((to) => ({ kind: 'cut', from: 'n1', to })),
    'Meanwhile, messages from n1 to n2 and n3 were lost.',
  ],
])('says what kept a request from its answer (%#)', async (faults, cause) => {
  const run = await play(
    'abd',
    [...faults, write].map((action) => [0, action]),
    { nodes: 3 },
  );
  expect(describeClientWait(traceRequestWait(run, 'c1#1')).remarks).toContain(cause);
});

it('stops counting when the client crashes', async () => {
  const run = await play('abd', [
    [0, write],
    [15, at('kill', 'c1')],
  ]);
  expect(describeClientWait(traceRequestWait(run, 'c1#1')).title).toBe('c1 crashed after 15 ms');
});

it('names the request that held a lock', async () => {
  const lock = (client, to) => ({ kind: 'operation', client, to, operation: { kind: 'lock()' } });
  const run = await play('mutual-exclusion', [
    [0, lock('c2', 'n2')],
    [35, lock('c1', 'n1')],
  ]);
  expect(describeClientWait(traceRequestWait(run, 'c1#1')).remarks[0]).toContain(
    'c2’s request to acquire the lock',
  );
});

it('names the earlier timer that made a block', async () => {
  const wait = traceRequestWait(await play('casper', [[13, write]]), 'c1#1');
  expect(describeClientWait(wait).remarks[0]).toContain(
    'slot timer, which was set before this request',
  );
});

it('knows nothing of the future after a rewind, and follows an action in the past', async () => {
  const run = await play('abd', [[0, write]]);
  expect(traceRequestWait(run, 'c1#1').micros).toBe(60_000);
  run.seekTo(999_000);
  expect(traceRequestWait(run, 'c1#1')).toBeNull();
  run.seekTo(1_025_000);
  expect(traceRequestWait(run, 'c1#1')).toMatchObject({
    status: 'waiting',
    micros: 25_000,
    quorums: [],
  });
  run.intervene(at('kill', 'n1'));
  run.advanceTo(2_000_000);
  expect(traceRequestWait(run, 'c1#1').status).toBe('gave-up');
});

it('formats a wait to the millisecond', () => {
  expect([200, 41_500, 999_600, 1_234_400].map(formatWaitDuration)).toEqual([
    '0.2 ms',
    '42 ms',
    '1 s',
    '1.234 s',
  ]);
});

it('blames a pause, and not the request whose messages it held up', () => {
  const run = storyRun(
    raft,
    `# (ends 8 s)
    with nodes 3, reads lease
    0 s campaign n1
    1 s c1 put x=1
    2 s pause leader
    3 s c2 put x=2 to n2
    4 s c1 get x to n1
    4.1 s resume n1`,
  );
  const wait = traceRequestWait(run, run.operations.at(-1).id);
  const { division, remarks } = describeClientWait(wait);
  const steps = listWaitStepsAsText(wait);
  expect(division).toContain('100 ms paused');
  expect(remarks[0]).toBe('The reply followed the end of n1’s pause.');
  expect([division, ...steps].join()).not.toMatch(/another request|c2’s/);
  expect(steps).toEqual([...new Set(steps)]);
});

import { expect, test } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { STORES } from '../../scenario/pairable.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { currentLeader } from '../cluster/leader.ts';
import { describeRequestMessageCost, differsInReplyLatency } from './costs.ts';
import { listActionsWithResults } from './rows.ts';

const start = async (id: string, settings: Partial<Scenario>): Promise<Run> => {
  const protocol = (await loadProtocol(id)) ?? expect.unreachable();
  const run = Run.start(
    protocol,
    { ...freePlayOf(protocol).scenario, ...settings },
    { monitors: false },
  );
  run.advanceTo(1_000_000);
  return run;
};

/** Writes at the leader or n1, and then reads and writes wherever another client chooses. */
const serve = async (id: string, settings: Partial<Scenario> = {}): Promise<Run> => {
  const run = await start(id, settings);
  for (const request of [
    {
      client: 'c1',
      operation: { kind: 'put', key: 'b', value: '1' },
      to: currentLeader(run)?.id ?? 'n1',
    },
    { client: 'c2', operation: { kind: 'get', key: 'b' } },
    { client: 'c2', operation: { kind: 'put', key: 'b', value: '2' } },
  ] as const) {
    run.intervene({ kind: 'operation', ...request });
    run.advanceTo(run.nowMicros + 200_000);
  }
  return run;
};

const differsAt = (runs: readonly Run[], index: number): boolean =>
  differsInReplyLatency(
    runs,
    runs.map(({ operations }) => operations[index]),
  );

test.each([...STORES, 'two-phase-commit', 'three-phase-commit', 'paxos-commit'])(
  'a healthy %s is never called slower than itself with another seed',
  async (id) => {
    const runs = await Promise.all([1, 2, 3, 4].map((seed) => serve(id, { seed })));
    for (const one of runs)
      for (const other of runs)
        expect([0, 1, 2].filter((index) => differsAt([one, other], index))).toEqual([]);
  },
);

test.each([
  [[10_000, 12_000], true],
  [[1_000, 40_000], false],
] as const)(
  'with latencies of %j µs, an extra round trip exceeds the jitter: %s',
  async (latencyMicros, expected) => {
    const runs = await Promise.all(
      ['none', 'all'].map((acknowledge) =>
        serve('primary-backup', { parameters: { acknowledge }, network: { latencyMicros } }),
      ),
    );
    expect(differsAt(runs, 0)).toBe(expected);
  },
);

test.each([
  ['raft', '4 message delays', '8 messages between servers'],
  ['pbft', '5 message delays', '24 messages between servers'],
  ['gossip', '2 message delays', 'Only background messages between servers'],
])('a write in %s takes %s', async (id, delays, messages) => {
  const run = await serve(id);
  expect(describeRequestMessageCost(run, run.operations[0] ?? expect.unreachable())).toEqual({
    delays,
    messages,
  });
});

test.each(['bully', 'ring'])(
  'a %s election has the messages that the protocol measures',
  async (algorithm) => {
    const run = await start('leader-election', { parameters: { algorithm } });
    const { eventCount } = run;
    run.intervene({ kind: 'kill', node: 'n5' });
    run.advanceTo(3_000_000);
    const metrics = run.protocol.measuring?.() ?? expect.unreachable();
    for (const record of run.records.between(eventCount, run.eventCount)) metrics.observe(record);
    expect(listActionsWithResults(run)[0]?.cell).toMatchObject({
      text: 'n4 elected',
      messages: metrics.measures()[0]?.value,
    });
  },
);

test('protocols with the same path differ only by jitter and redirects', async () => {
  const runs = await Promise.all(
    ['raft', 'multi-paxos', 'viewstamped-replication'].flatMap((id) =>
      [1, 2, 3].map((seed) => serve(id, { seed })),
    ),
  );
  for (const one of runs)
    for (const other of runs)
      expect([0, 2].filter((index) => differsAt([one, other], index))).toEqual([]);
});

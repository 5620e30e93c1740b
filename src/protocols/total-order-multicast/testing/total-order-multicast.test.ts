import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { describedIn, serversOf, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { totalOrderMulticast } from '../index.ts';

const LIVENESS = 'total-order-multicast/liveness';

const play = (settings: string, script: string) =>
  storyRun(totalOrderMulticast, `# (ends 5 s)\nwith textbook, ${settings}\n${script}`);
const balances = (run) => serversOf(run).map((id) => describedIn(run, id).value);

describe.each([
  { algorithm: 'lamport', delays: 2, count: (n: number) => n * (n - 1) },
  { algorithm: 'isis', delays: 3, count: (n: number) => 3 * (n - 1) },
])('the algorithm $algorithm', ({ algorithm, count, delays }) => {
  it.each([2, 5, 9])('has the textbook’s cost with %i servers', (nodes) => {
    const run = play(`algorithm ${algorithm}, nodes ${nodes}`, '0 ms c1 deposit to n1');
    const records = [...run.records];
    const sent = records
      .flatMap((each) => each.sent)
      .filter(({ from, to }) => !/c/.test(from + to));
    const last = records.findLast(({ effects }) => effects.some(({ id }) => id === 'deliver'));
    expect([sent.length, last.atMicros - sent[0].sentAtMicros]).toEqual([
      count(nodes),
      delays * 10_000,
    ]);
    expect(balances(run)).toEqual(Array(nodes).fill('$1100'));
  });

  it('delivers the updates of both sides in one order after a partition', () => {
    const script = '0 ms partition n1 | n2 n3, c1 deposit to n1, c2 interest to n2\n500 ms heal';
    const run = play(`algorithm ${algorithm}, reliableChannels on`, script);
    expect(['$1110', '$1111']).toContain(balances(run)[0]);
    expect(new Set(balances(run)).size).toBe(1);
    expect(verdictOf(run, LIVENESS)).toBe(true);
  });

  it('reports a stall after a crash as a violation that was not guaranteed', () => {
    const run = play(`algorithm ${algorithm}`, '0 ms crash n3, c1 deposit to n1');
    expect(judgeRun(run, { properties: [LIVENESS] })).toMatchObject([
      { holds: false, promised: false },
    ]);
  });
});

describe('liveness', () => {
  it('is violated by a server that never received a message, although its queue is empty', () => {
    const script = `0 ms c1 interest to n1, c2 deposit to n2
      15 ms drop n2>n1#1
      3 s c1 deposit to n2`;
    const run = play('nodes 2', script);
    expect(run.broken[0].violation).toMatchObject({ nodes: ['n1'] });
    expect(run.broken[0].monitor.id).toBe(LIVENESS);
  });

  it('owes nothing for a crashed sender’s message that no server delivered', () => {
    const script = '0 ms c1 deposit to n1\n25 ms crash n1\n4 s c2 deposit to n1';
    expect(play('algorithm isis', script).broken).toEqual([]);
  });

  it('owes a crashed sender’s message once a correct server has delivered it', () => {
    const script = `0 ms c1 deposit to n1
      35 ms drop agreed from n1 to n3, crash n1
      4 s c2 deposit to n1`;
    expect(verdictOf(play('algorithm isis', script), LIVENESS)).toBe(false);
  });
});

it('agrees on 2.3, 3.1 and 3.3 in the three-process example of the Isis algorithm', () => {
  // n1 receives A, C, B. n2 and n3 receive B, A, C.
  const script = `0 ms link n3>n1 latency 40 ms, link n1>n2 n1>n3 latency 15 ms
    0 ms c1 multicast A to n1, c2 multicast B to n3
    20 ms c3 multicast C to n2`;
  const run = play('algorithm isis', script);
  for (const id of serversOf(run))
    expect(describedIn(run, id).fields).toContainEqual(
      expect.objectContaining({ value: 'A (2, n3), B (3, n1), C (3, n3)' }),
    );
});

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { dataCentreNode } from '../algorithm/data-centre.ts';
import { mixedConsistency } from '../index.ts';

const play = (script: string) => {
  const run = storyRun(
    mixedConsistency,
    `# (ends 3 s)\nwith textbook\n0 ms c1 deposit 100 to n1\n${script}`,
  );
  expect(run.broken).toEqual([]);
  return {
    run,
    balances: ['n1', 'n2', 'n3'].map(
      (id) => dataCentreNode.read(run.world.node(id).state)?.balance,
    ),
  };
};

it.each([315, 325, 335, 345, 355, 365, 375])(
  'pays one of two withdrawals if all crash at %i ms',
  (millis) => {
    const { balances } = play(`300 ms c1 withdraw 80 to n1
    ${millis} ms crash n1 n2 n3
    400 ms restart n2 n3
    410 ms c2 withdraw 70 to n3
    1 s restart n1`);
    // n2 and n3 have stored their acceptance of the first withdrawal by 345 ms.
    expect(balances).toEqual(Array(3).fill(millis < 345 ? 30 : 20));
  },
);

it.each([
  ['keep running', ''],
  ['restart', '400 ms crash n2 n3\n450 ms restart n2 n3'],
])('applies a confirmed withdrawal if its proposer is lost and the acceptors %s', (_, faults) => {
  const { balances, run } = play(`300 ms c1 withdraw 80 to n1
    360 ms isolate n1
    380 ms crash n1
    ${faults}`);
  expect(run.operations[1]?.outcome).toBe('ok');
  expect(balances.slice(1)).toEqual([20, 20]);
});

it('forwards the deposit of a failed data centre', () => {
  expect(play('1 ms cut n1>n3\n250 ms crash n1').balances[2]).toBe(100);
});

it.each(['0', '-5', '1.5', 'ten'])('refuses the amount %s', (amount) => {
  const { balances, run } = play(`50 ms c1 deposit ${amount} to n1`);
  expect(run.operations[1]?.reason).toMatch(/whole number/);
  expect(balances).toEqual([100, 100, 100]);
});

it('shows a moving client its own deposits, and never an older balance', () => {
  const step = fc.tuple(fc.constantFrom('deposit 1', 'balance'), fc.integer({ min: 1, max: 3 }));
  fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 8 }), (steps) => {
      const { run } = play(
        steps
          .map(
            ([action, server]) =>
              `30 ms c1 ${action} to n${server}\n30 ms c2 balance to n${server}`,
          )
          .join('\n'),
      );
      const seen = { c1: 0, c2: 0 };
      for (const { client, operation, outcome, result } of run.operations) {
        expect(outcome).toBe('ok');
        const balance =
          'value' in operation ? seen[client] + Number(operation.value) : Number(result.value);
        expect(balance).toBeGreaterThanOrEqual(seen[client]);
        seen[client] = balance;
      }
    }),
    { numRuns: 15, seed: 1 },
  );
});

it('reports the wait of a client that moves in a partition, as not guaranteed', () => {
  const run = storyRun(
    mixedConsistency,
    '# (ends 2 s)\nwith textbook\n0 ms isolate n1, c1 deposit 100 to n1\n50 ms c1 balance to n2',
  );
  expect(judgeRun(run, { properties: ['mixed-consistency/causal-available'] })).toMatchObject([
    { holds: false, promised: false },
  ]);
});

it('lets a moving client miss its deposit in revision 1', () => {
  const { run } = play('with revision 1\n50 ms c1 balance to n2');
  expect(run.operations[1]?.result).toMatchObject({ value: '0' });
});

it.each([105, 250, 600])('orders racing withdrawals over links of %i ms', (millis) => {
  for (const seed of [1, 2, 3]) {
    const run = storyRun(
      mixedConsistency,
      `# (ends 300 s)
      with seed ${seed}, nodes ${2 + seed}, latency ${millis} ms to ${millis + 9} ms, timeout 250 s
      0 ms c1 deposit 100 to n1
      2 s c1 withdraw 40 to n1, c2 withdraw 40 to n2, c3 withdraw 40 to n3`,
    );
    run.advanceTo(run.scenario.untilMicros);
    expect(run.operations.map(({ outcome }) => outcome).sort()).toEqual(['fail', 'ok', 'ok', 'ok']);
  }
});

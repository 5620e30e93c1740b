import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { DrivenNode } from '../../../kit/testing/driven-node.ts';
import { brokenAssumption } from '../../../sim/protocol/assumptions.ts';
import { parametersOf } from '../../../sim/world/nodes.ts';
import { describedIn, libraryRun, storyRun } from '../../testing/scenario-runs.ts';
import { leaseNode } from '../algorithm/node.ts';
import { leases } from '../index.ts';

const drive = (id: string) => new DrivenNode(leases, leaseNode, { id, nodes: 4 }).fire('boot');

it('rejects token 33 after token 34', () => {
  const write = (token: number, client: string) =>
    ({
      type: 'write',
      attempt: client,
      token,
      key: 'x',
      value: client,
      request: { client, sequence: 1 },
    }) as const;
  const storage = drive('n2').deliver('n4', write(34, 'c2')).deliver('n3', write(33, 'c1'));
  expect(storage.sentTo('rejected')).toEqual(['n3']);
  expect(storage.readonlyState.values.get('x')).toBe('c2');
});

it('ignores the release of an expired lease', () => {
  const service = drive('n1');
  for (const worker of ['n3', 'n4'])
    service.deliver(worker, { type: 'acquire', attempt: worker, askedMicros: 0, isRetry: false });
  service.fire('expiry').deliver('n3', { type: 'release', attempt: 'n3', token: 1 });
  expect(service.readonlyState.holder?.worker).toBe('n4');
});

it('keeps both updates of the paused holder story only with fencing', () => {
  expect(describedIn(libraryRun(leases, 'paused-holder'), 'n2').value).toBe('x=1');
  expect(describedIn(libraryRun(leases, 'paused-holder', { rulesOff: [] }), 'n2').value).toBe(
    'x=11',
  );
});

it('applies an increment once when the client retries at another worker', () => {
  const run = storyRun(
    leases,
    '# (ends 3 s)\nwith two-workers\n100 ms c1 add x 1\n215 ms crash n3',
  );
  expect(run.operations[0]).toMatchObject({ outcome: 'ok', answeredBy: 'n4' });
  expect(describedIn(run, 'n2').value).toBe('x=1');
});

it('runs, but warns of a work time that fits the lease only without its drift margin', () => {
  const { scenario } = storyRun(leases, '# (ends 1 s)\nwith two-workers, workTime 380 ms');
  expect(leases.checkTimeouts(parametersOf(leases, scenario)).what).toMatch(/drift margin/);
});

it.each([
  [0.94, true],
  [0.95, false],
  [1.05, false],
  [1.06, true],
])('blames a clock rate of %d for two holders: %s', (rate, isBlamed) => {
  const run = {
    script: [{ atMicros: 0, intervention: { kind: 'setClock', node: 'n1', rate } }],
    parameters: { driftPercent: 5 },
    scenario: { nodes: 4 },
  } as const;
  expect(brokenAssumption(leases, run, 'leases/mutual-exclusion', 1) !== null).toBe(isBlamed);
});

it.each([
  ['early', '100 ms c1 put x=1 to n3, c2 put x=2 to n4\n140 ms fire expiry of n1'],
  ['late', 'with jitter 0 ms to 150 ms, c1 c2 put on x every 100 ms to 200 ms\n0 ms cut n3>n2'],
])('guarantees fencing but not mutual exclusion when timers fire %s', (when, script) => {
  const run = storyRun(leases, `# (ends 2 s)\nwith two-workers\n${script}`);
  const verdictOn = (id: string) => judgeRun(run, { properties: [id] })[0];
  expect(verdictOn('leases/mutual-exclusion')).toMatchObject({
    holds: false,
    promised: false,
    assumption: expect.stringContaining(when),
  });
  expect(verdictOn('leases/no-lost-update')).toMatchObject({ holds: true, promised: true });
});

it.each([
  ['during', 570],
  ['after', 700],
])('violates mutual exclusion if a paused holder resumes %s the next lease', (_, millis) => {
  const run = storyRun(
    leases,
    `# (ends 1 s)
    with two-workers
    100 ms c1 add x 1
    170 ms pause n3, c2 add x 10
    ${millis} ms resume n3`,
  );
  expect(
    judgeRun(run, { properties: ['leases/no-lost-update', 'leases/mutual-exclusion'] }),
  ).toMatchObject([
    { holds: true, promised: true },
    { holds: false, promised: false, assumption: expect.stringContaining('no process pauses') },
  ]);
});

it('keeps mutual exclusion if a pause ends before the lease does', () => {
  const run = storyRun(
    leases,
    '# (ends 1 s)\nwith two-workers\n100 ms c1 add x 1\n170 ms pause n3, c2 add x 10\n300 ms resume n3',
  );
  expect(run.broken).toEqual([]);
});

import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { describedIn, libraryRun, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { viewstampedReplication as vr } from '../index.ts';

const run = (script: string) => storyRun(vr, `# Test (ends 1.5 s)\nwith small\n${script}`);

it('skips a view whose primary is also down', () => {
  expect(describedIn(run('with nodes 5\n50 ms crash n1 n2'), 'n3')).toMatchObject({
    role: 'Primary',
    epoch: 2,
  });
});

it('makes a restarted primary wait for the next view', () => {
  const result = run('20 ms c1 put x=1 to n1\n80 ms crash n1\n90 ms restart n1');
  expect(describedIn(result, 'n1')).toMatchObject({ role: 'Backup', epoch: 1, value: 'x=1' });
});

it('survives the restart of a majority if logs are on disk', () => {
  expect(
    describedIn(libraryRun(vr, 'majority-restarts', { parameters: { storage: 'log' } }), 'n2')
      .value,
  ).toBe('x=2');
});

it('reports lost writes when every log in memory is erased', () => {
  expect(verdictOf(libraryRun(vr, 'majority-restarts'), 'no-lost-writes')).toBe(false);
});

it.each([
  ['view', false],
  ['log', true],
])('guarantees no lost writes only with logs on disk: storage %s', (storage, isDurable) => {
  const result = libraryRun(vr, 'majority-restarts', { parameters: { storage } });
  expect(judgeRun(result, { properties: ['no-lost-writes'] })).toMatchObject([
    { holds: isDurable, promised: isDurable },
  ]);
});

it('executes a request once if it is retried across a view change', () => {
  const result = run('20 ms c1 append x=a to n1\n45 ms crash n1');
  expect([result.operations[0]?.outcome, describedIn(result, 'n2').value]).toEqual(['ok', 'x=a']);
});

it('completes a reconfiguration that the previous primary prepared', () => {
  const result = run(
    'with nodes 6, founders 3\n20 ms c1 put x=1 to n1\n100 ms c1 administer members n4 n5 n6\n125 ms crash n1',
  );
  expect(describedIn(result, 'n4')).toMatchObject({ role: 'Primary', value: 'x=1' });
  expect(describedIn(result, 'n3').role).toBe('Standby');
});

it('refuses a group of fewer than three replicas', () => {
  expect(run('20 ms c1 administer members n1 n2').operations[0]?.reason).toBe(
    'a group needs at least 3 replicas',
  );
});

it('directs clients from a replaced replica to the new group', () => {
  const result = run(
    'with nodes 11, founders 3\n20 ms c1 administer members n9 n10 n11\n300 ms c1 put x=1',
  );
  expect(result.operations[1]?.outcome).toBe('ok');
});

const liveness = 'viewstamped-replication/liveness';
const longRun = (script: string) => storyRun(vr, `# Test (ends 3 s)\nwith small\n${script}`);

it('does not guarantee to replace a primary that sends but cannot receive', () => {
  const result = longRun('100 ms cut n2>n1 n3>n1');
  expect([describedIn(result, 'n2').epoch, verdictOf(result, liveness)]).toEqual([0, false]);
  expect(result.broken[0]?.assumption).toContain('partial partition');
});

it('rotates to the replica that bridges a partial partition', () => {
  expect(describedIn(run('100 ms cut n1<>n2'), 'n3').role).toBe('Primary');
});

it('reports a new group that never starts although it can reach the log', () => {
  const drops = Array.from({ length: 580 }, (_, step) => `${50 + 5 * step} ms drop startEpoch`);
  const result = longRun(
    `with nodes 6, founders 3\n20 ms c1 administer members n4 n5 n6\n${drops.join('\n')}`,
  );
  expect(verdictOf(result, liveness)).toBe(false);
});

it.each(['view', 'log'])('recovers the log of a wiped replica with storage %s', (storage) => {
  const result = run(`with storage ${storage}
    20 ms cut n1>n2, c1 put x=1 to n1
    80 ms crash n3, wipe n3
    100 ms restart n3, isolate n1
    600 ms heal`);
  expect(result.broken).toEqual([]);
  expect(['n1', 'n2', 'n3'].map((id) => describedIn(result, id).value)).toEqual([
    'x=1',
    'x=1',
    'x=1',
  ]);
  expect(judgeRun(result, { properties: ['linearizable'] })).toMatchObject([
    { promised: false, assumption: expect.stringContaining('this model assumes') },
  ]);
});

it.each(['n2 n3', 'n1 n2 n3'])('starts although %s crash before their first disk write', (ids) => {
  const result = run(`with storage log
    0 ms crash ${ids}
    100 ms restart ${ids}
    900 ms c1 put x=1`);
  expect(result.operations[0]?.outcome).toBe('ok');
});

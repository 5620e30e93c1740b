import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { DrivenNode } from '../../../kit/testing/driven-node.ts';
import { describedIn, libraryRun, storyRun } from '../../testing/scenario-runs.ts';
import { detectorNode } from '../algorithm/node.ts';
import { phiCurve, silenceAtLevel } from '../algorithm/phi.ts';
import { failureDetectors } from '../index.ts';

it('converts a phi threshold into a timeout', () => {
  const intervals = [80_000, 120_000];
  const normal = { distribution: 'normal', minDeviation: 1_000 } as const;
  expect(silenceAtLevel(intervals, 8, normal)).toBeCloseTo(212_240, -1);
  expect(phiCurve(intervals, normal)(100_000)).toBeCloseTo(0.301, 2);
  expect(silenceAtLevel(intervals, 8, { ...normal, distribution: 'exponential' })).toBeCloseTo(
    1_842_068,
    -1,
  );
});

it.each([
  ['a duplicate', { generation: 0, counter: 1 }, true, 250_000],
  ['a late heartbeat', { generation: 0, counter: 2 }, false, 450_000],
  ['a restart', { generation: 1, counter: 1 }, false, 250_000],
])('updates a suspicion and its timeout after %s', (_, beat, isSuspected, timeoutMicros) => {
  const node = new DrivenNode(failureDetectors, detectorNode).fire('boot');
  node.deliver('n2', { type: 'heartbeat', beat: { generation: 0, counter: 1 } });
  node.now = 300_000;
  const [peer] = node.fire('deadline').deliver('n2', { type: 'heartbeat', beat })
    .readonlyState.table;
  expect(peer?.suspectedBy.includes('increasing')).toBe(isSuspected);
  expect(peer?.timeouts.increasing).toBe(timeoutMicros);
});

it('trusts a peer behind a cut link only by gossip', () => {
  const { fields } = describedIn(libraryRun(failureDetectors, 'bad-link'), 'n1');
  expect(fields.filter(({ value }) => value === 'n2').map(({ name }) => name)).toEqual([
    'fixedSuspects',
    'increasingSuspects',
    'phiSuspects',
  ]);
});

it('reports a false suspicion between two nodes that have both restarted', () => {
  const run = storyRun(
    failureDetectors,
    '# (ends 500 ms)\nwith nodes 2\n10 ms crash all, cut n1<>n2, restart all',
  );
  expect(run.broken.map(({ monitor }) => monitor.id)).toContain('failure-detectors/fixed-accuracy');
});

it.each([
  ['fixed', 'nodes 3, latency 10 ms, suspectAfter 60 ms'],
  ['fixed', 'nodes 3, latency 10 ms, suspectAfter 99 ms'],
  ['fixed', 'nodes 3, latency 10 ms, suspectAfter 10 ms, increment 5 ms'],
  ['phi', 'nodes 3, latency 1 ms to 45 ms, threshold 1'],
  ['gossip', 'nodes 10'],
])('denies the %s detector eventual accuracy with %s', (detector, settings) => {
  const run = storyRun(failureDetectors, `# (ends 6 s)\nwith ${settings}`);
  const verdictOn = (name: string) =>
    judgeRun(run, { properties: [`failure-detectors/${name}`] })[0];
  for (const name of ['eventual-accuracy', `${detector}-eventual-accuracy`])
    expect(verdictOn(name)).toMatchObject({ holds: false, promised: false });
  expect(verdictOn('increasing-eventual-accuracy')).toMatchObject({ holds: true, promised: true });
});

it('violates eventual accuracy if the increasing timeout does not increase', () => {
  const run = storyRun(
    failureDetectors,
    '# (ends 3 s)\nwith nodes 3, suspectAfter 60 ms\nwithout increase-timeout',
  );
  expect(
    judgeRun(run, { properties: ['failure-detectors/increasing-eventual-accuracy'] }),
  ).toMatchObject([{ holds: false }]);
});

it.each([
  ['no node crashes', '', null],
  ['a crashed node is within phi’s timeout', ', distribution exponential\n1 s crash n3', null],
  ['every detector suspects a crashed node', '\n1 s crash n3', true],
])('judges completeness when %s', (_, script, holds) => {
  const run = storyRun(failureDetectors, `# (ends 2.6 s)\nwith nodes 3${script}`);
  expect(judgeRun(run, { properties: ['failure-detectors/completeness'] })).toMatchObject([
    { holds },
  ]);
});

import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { scenarioOf, storyRun } from '../../protocols/testing/scenario-runs.ts';
import { Run } from '../../sim/run/run.ts';
import { type StageViewModel, StageViewModelBuilder } from '../stage-view.ts';

const viewAfter = async (id: string, millis: number, ...lines: readonly string[]) =>
  new StageViewModelBuilder().build(
    storyRun(await loadProtocol(id), [`# (ends ${millis} ms)`, ...lines].join('\n')),
  );

const headingsOf = ({ sideStatuses }: StageViewModel) =>
  sideStatuses.map(({ sentence }) => sentence).sort();

it('does not call a leader stale while it has a small phase 2 quorum', async () => {
  const view = await viewAfter(
    'multi-paxos',
    3_000,
    'with nodes 5, quorums counted',
    '1 s partition leader follower',
  );
  expect(headingsOf(view)).toEqual([
    '2 of 5: can decide but not elect',
    '3 of 5: cannot elect, so cannot decide',
  ]);
  expect([...view.nodes.values()].filter(({ leads }) => leads)).toMatchObject([{ role: 'Leader' }]);
});

it('names the keys that each side can commit, and links the side without a coordinator', async () => {
  const view = await viewAfter(
    'two-phase-commit',
    130,
    'with nodes 4',
    '1 ms partition n4 c1',
    '100 ms c1 put a=1 to n4',
  );
  expect(headingsOf(view)).toEqual([
    '1 of 4: can commit only key d',
    '3 of 4: can commit only keys a, b, c',
  ]);
  expect(view.topology).toMatchObject({ edges: expect.arrayContaining([['n1', 'n2']]) });
});

it('frees the keys of a majority of a transaction’s sites, although it is half of the cluster', async () => {
  const protocol = await loadProtocol('three-phase-commit');
  const run = Run.start(protocol, scenarioOf(protocol, 'prefers-abort'));
  run.advanceTo(530_000);
  expect(headingsOf(new StageViewModelBuilder().build(run))).toContain(
    '2 of 4: can commit only keys b, c',
  );
});

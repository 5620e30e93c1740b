import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { listChipDataErrors } from '../testing/chip-faults.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { openWithServers } from '../testing/twenty-writes.ts';
import { chipRowsOf } from './rows.ts';

it.each([
  ['swim', 480, 'suspects n45'],
  ['gossip', 900, 'x=1'],
  ['bimodal', 880, 'm2'],
])('draws a row at just the holders among 100 servers of %s', async (id, millis, label) => {
  const protocol = await loadProtocol(id);
  const run = Run.start(protocol, scenarioOf(protocol, 'hundred'), { monitors: false });
  run.advanceTo(millis * 1_000);
  const view = new StageViewModelBuilder().build(run);
  const holders = view.summary.servers.filter(({ holdings }) =>
    holdings.copies.some((copy) => copy.label === label),
  );
  expect(holders.length).toBeGreaterThan(10);
  expect(holders.length).toBeLessThan(90);
  const rows = chipRowsOf(view, layOutRunAsPage(run, view, STORY_STAGE_SIZES[0]).layout);
  expect([...rows.keys()]).toEqual(holders.map((server) => server.id));
});

it('tells gossip’s 25 servers apart by their tint while rival values spread', async () => {
  const run = openWithServers(await loadProtocol('gossip'), 25)!;
  const builder = new StageViewModelBuilder();
  const { layout } = layOutRunAsPage(run, builder.build(run), STORY_STAGE_SIZES[0]);
  for (const value of ['1', '2'])
    run.intervene({
      kind: 'operation',
      client: `c${value}`,
      operation: { kind: 'put', key: 'x', value },
    });
  const tintCounts = Array.from({ length: 40 }, () => {
    run.advanceTo(run.nowMicros + 20_000);
    const view = builder.build(run);
    expect(listChipDataErrors(view, layout)).toEqual([]);
    return new Set([...view.labels.values()].map(({ tint }) => tint)).size;
  });
  expect(Math.max(...tintCounts)).toBe(3);
});

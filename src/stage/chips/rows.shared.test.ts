import { expect, it } from 'vitest';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { listChipDataErrors, listChipOverlaps } from '../testing/chip-faults.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { openWithServers, writeTwentyTimes } from '../testing/twenty-writes.ts';
import { chipRowsOf } from './rows.ts';

const cutTexts = (rows) =>
  [...rows.values()]
    .flatMap(({ chips }) => chips.map(({ text }) => text))
    .filter((text) => /^…|…$/.test(text));

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('draws chips that overlap nothing with 3, 5 and 7 servers, at first and after twenty writes', () => {
    // A protocol with a fixed size has only that one.
    const sizes = new Set([3, 5, 7, Math.min(7, protocol.scenarios[0].scenario.nodes)]);
    const runs = [...sizes].flatMap((nodes) => openWithServers(protocol, nodes) ?? []);
    expect(runs.length).toBeGreaterThan(0);
    const faults = runs.flatMap((run) => {
      const first = new StageViewModelBuilder().build(run);
      writeTwentyTimes(run);
      const last = new StageViewModelBuilder().build(run);
      return STORY_STAGE_SIZES.flatMap((screen) => {
        const { layout } = layOutRunAsPage(run, first, screen);
        return [first, last]
          .flatMap((view) => [
            // Before the first write, `listChipDataErrors` asks for a row only at a server that holds something.
            ...(view === first ||
            [...chipRowsOf(view, layout).values()].some(({ width }) => width > 0)
              ? []
              : ['no row']),
            ...listChipDataErrors(view, layout),
            ...listChipOverlaps(view, layout),
          ])
          .map((fault) => `${run.scenario.nodes} servers on ${screen.name}: ${fault}`);
      });
    });
    expect(faults).toEqual([]);
  });

  it('gives every owner of a key a slot, unless a hash ring shows one key’s replicas', () => {
    for (const run of [4, 5, 7].flatMap((nodes) => openWithServers(protocol, nodes) ?? [])) {
      const { summary, topology } = new StageViewModelBuilder().build(run);
      const bare = summary.servers.filter(
        ({ holdings, id }) =>
          [...'abcdefghmtxyz'].some((key) => holdings.ownsKey?.(key)) &&
          !summary.columns.some(({ cells }) => cells.has(id)),
      );
      if (topology?.kind !== 'ring') expect(bare.map(({ id }) => id)).toEqual([]);
    }
  });

  it('cuts off no chip on the first screen', () => {
    for (const run of [3, 5, 7].flatMap((nodes) => openWithServers(protocol, nodes) ?? [])) {
      const view = new StageViewModelBuilder().build(run);
      for (const screen of STORY_STAGE_SIZES)
        expect(
          cutTexts(chipRowsOf(view, layOutRunAsPage(run, view, screen).layout)),
          screen.name,
        ).toEqual([]);
    }
  });
};

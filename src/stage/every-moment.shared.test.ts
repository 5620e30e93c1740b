import { expect } from 'vitest';
import type { ClusterMembers } from '../narration/cluster/partitions.ts';
import { regressionSeedsOf } from '../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { tryEveryIntervention } from '../protocols/testing/every-intervention.ts';
import type { StageLayout } from './layout/layout.ts';
import { StageViewBuilder } from './stage-view.ts';
import { dataFaults } from './testing/chip-faults.ts';
import { layOut, SCREENS } from './testing/screens.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'shows every moment under any intervention',
    { count: 2, regressions: regressionSeedsOf(protocol, 'moments') },
    (seeds) => {
      for (const seed of seeds) {
        const watcher = new StageViewBuilder();
        let layout: StageLayout | undefined;
        let laidOut: ClusterMembers | undefined;
        tryEveryIntervention(protocol, seed, (run) => {
          const view = watcher.build(run);
          expect([...view.nodes.keys()]).toEqual(view.members.servers);
          if (!layout || laidOut !== view.members) layout = layOut(run, view, SCREENS[0]).layout;
          laidOut = view.members;
          expect(dataFaults(view, layout), `seed ${seed} at ${run.nowMicros} µs`).toEqual([]);
        });
      }
    },
  );
};

import { expect } from 'vitest';
import type { ClusterMembers } from '../narration/cluster/partitions.ts';
import { regressionSeedsOf } from '../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { tryEveryIntervention } from '../protocols/testing/every-intervention.ts';
import type { StageLayout } from './layout/layout.ts';
import { StageViewModelBuilder } from './stage-view.ts';
import { listChipDataErrors } from './testing/chip-faults.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from './testing/screens.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'shows every moment under any intervention',
    { count: 2, regressions: regressionSeedsOf(protocol, 'moments') },
    (seeds) => {
      for (const seed of seeds) {
        const watcher = new StageViewModelBuilder();
        let layout: StageLayout | undefined;
        let laidOut: ClusterMembers | undefined;
        tryEveryIntervention(protocol, seed, (run) => {
          const view = watcher.build(run);
          expect([...view.nodes.keys()]).toEqual(view.members.servers);
          if (!layout || laidOut !== view.members)
            layout = layOutRunAsPage(run, view, STORY_STAGE_SIZES[0]).layout;
          laidOut = view.members;
          expect(listChipDataErrors(view, layout), `seed ${seed} at ${run.nowMicros} µs`).toEqual(
            [],
          );
        });
      }
    },
  );
};

import { expect } from 'vitest';
import { randomRun } from '../../../../protocols/testing/every-folder/folders.ts';
import { randomSearch } from '../../../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../../protocols/testing/every-folder/shared-runs.ts';
import { createPick } from '../../../../session/testing/walks.ts';
import { Run } from '../../../../sim/run/run.ts';
import { checkAccounts, checkOrder } from '../testing/properties.ts';
import { DiagramFollower } from './follower.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'follows a run back and forth, and before a question shows nothing later',
    { count: 1, cost: 20 },
    (seeds) => {
      for (const seed of seeds) {
        const pick = createPick(seed);
        const run = Run.start(protocol, randomRun(protocol, seed));
        run.advanceSome(run.scenario.untilMicros, 1_500);
        const events = Array.from({ length: run.eventCount }, (_, index) => index);
        const follower = new DiagramFollower(run, false);
        for (const goal of [events.length, pick(events), pick(events)]) {
          // The run moves on in the middle of a build.
          run.seekToEvent(pick(events));
          follower.step();
          run.seekToEvent(goal);
          do expect(follower.diagram?.endEvent ?? 0).toBeLessThanOrEqual(run.eventCount);
          while (!follower.step());
          expect(follower.diagram.endEvent).toBe(run.eventCount);
          expect(checkOrder(run, follower.diagram)).toEqual([]);
          expect(checkAccounts(run, follower.diagram)).toEqual([]);
        }
      }
    },
  );
};

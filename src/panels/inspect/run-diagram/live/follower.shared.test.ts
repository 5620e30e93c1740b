import { expect } from 'vitest';
import { runToCompletion } from '../../../../narration/index.ts';
import { randomRun } from '../../../../protocols/testing/every-folder/folders.ts';
import { randomSearch } from '../../../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../../protocols/testing/every-folder/shared-runs.ts';
import { createRandomPicker } from '../../../../session/testing/walks.ts';
import { Run } from '../../../../sim/run/run.ts';
import { buildDiagramIncrementally } from '../build.ts';
import { readRunPositionFacts } from '../moment.ts';
import { checkEventOrder, checkEveryMessageAccountedFor } from '../testing/properties.ts';
import { IncrementalDiagramBuilder } from './follower.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'follows a run back and forth, and before a question shows nothing later',
    { count: 1, cost: 20 },
    (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(seed);
        const run = Run.start(protocol, randomRun(protocol, seed));
        run.advanceSome(run.scenario.untilMicros, 1_500);
        const events = Array.from({ length: run.eventCount }, (_, index) => index);
        const follower = new IncrementalDiagramBuilder(run, false);
        for (const goal of [events.length, pick(events), pick(events)]) {
          // The run moves on in the middle of a build.
          run.seekToEvent(pick(events));
          follower.step();
          run.seekToEvent(goal);
          do expect(follower.diagram?.endEvent ?? 0).toBeLessThanOrEqual(run.eventCount);
          while (!follower.step());
          expect(follower.diagram.endEvent).toBe(run.eventCount);
          expect(checkEventOrder(run, follower.diagram)).toEqual([]);
          expect(checkEveryMessageAccountedFor(run, follower.diagram)).toEqual([]);
        }
      }
    },
  );

  randomSearch(
    'extends its diagram to equal one built afresh, also after an action in the past',
    { count: 1, cost: 40 },
    (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(seed);
        const run = Run.start(protocol, randomRun(protocol, seed));
        const follower = new IncrementalDiagramBuilder(run, false);
        const grow = () => run.advanceSome(run.scenario.untilMicros, pick([1, 3, 10, 40, 150]));
        for (let round = 1; round <= 24; round++) {
          grow();
          // Every sixth extension is overtaken half-way, by new events or by a rewritten past.
          if (round % 6 === 0) {
            follower.step();
            if (round % 12 === 0) {
              run.seekToEvent(Math.max(run.firstEventCount, run.eventCount - pick([5, 50])));
              run.intervene({ kind: 'heal' });
            }
            grow();
          }
          while (!follower.step());
          const { diagram } = follower;
          expect(diagram).toEqual(
            runToCompletion(
              buildDiagramIncrementally(readRunPositionFacts(run), diagram.firstEvent),
            ),
          );
        }
      }
    },
  );
};

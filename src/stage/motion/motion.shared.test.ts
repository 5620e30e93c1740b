import { expect } from 'vitest';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { openFreePlayForImpatientWalk } from '../../session/testing/hasty-walk.ts';
import { actAtRandom, createRandomPicker } from '../../session/testing/walks.ts';
import { streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { messageIdentityOf, recordStageAnimations } from '../testing/watched-stage.ts';

const STEPS = 12;
const GAPS_MILLIS = [0, 0, 0, 30, 60, 150, 280];

/** Ways to change a playing run or its clock. None asks to go back. */
const changesOf = (play, pick) => {
  const { session } = play;
  const act = () => actAtRandom(play, pick);
  return [
    act,
    act,
    act,
    () => session.toggle(),
    () => session.pause(),
    () => session.hold(),
    () => session.stepForward(),
    () => session.setSpeed(pick([0.005, 0.011, 0.03])),
  ];
};

export const tests: SharedTests = (protocol) => {
  const regressions = regressionSeedsOf(protocol, 'motion');
  randomSearch(
    'with late frames, the stage shows only messages that are sent, and moves none back',
    { count: 2, cost: 10, regressions },
    async (seeds) => {
      for (const seed of seeds) {
        const play = await openFreePlayForImpatientWalk(protocol, seed);
        const { run, session } = play;
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const stage = await recordStageAnimations(session);
        session.play();
        actAtRandom(play, pick);
        for (let step = 0; step < STEPS; step++) {
          for (let frame = pick([1, 3, 10, 25]); frame > 0; frame--) {
            await stage.frame(pick([0, 0, 20]));
            stage.wait(pick(GAPS_MILLIS));
          }
          pick(changesOf(play, pick))();
          await stage.frame();
          if (session.store.getState().mode !== 'paused') continue;
          for (const micros of stage.look())
            expect(micros).toBeLessThanOrEqual(run().nowMicros + 1);
          // An action while paused lands exactly where the run stands.
          const { nowMicros } = run();
          if (pick([true, false])) actAtRandom(play, pick);
          expect(run().nowMicros).toBe(nowMicros);
          session.play();
        }
        session.pause();
        const whole = Run.start(protocol, run().scenario);
        whole.advanceTo(run().nowMicros);
        const sent = [...whole.records.between(0, whole.eventCount)].flatMap((each) => each.sent);
        expect(sent.map(messageIdentityOf)).toEqual(expect.arrayContaining([...stage.seen.keys()]));
      }
    },
  );
};

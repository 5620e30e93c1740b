import { expect, it } from 'vitest';
import { currentCaptionStop, pausedCaptionOf, playCaptionsSince } from '../../narration/index.ts';
import { headlineOf, listWhatHappened } from '../../narration/results.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { openFreePlayForImpatientWalk, walkWithoutWaiting } from '../testing/hasty-walk.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { playUntilCaptionSettles } from '../testing/split-transcript.ts';
import { requestRowsOf } from '../view/request-rows.ts';

export const appliesTo = isRegistered;

/** Requires that the caption of a pause at this moment, which a link also shows, is not about anything earlier than Play's. */
const checkPause = (run, playCaption: string): void => {
  const stop = currentCaptionStop(run);
  const paused = stop && pausedCaptionOf(stop, run);
  const all = playCaptionsSince(run, null);
  // A conflict is a state, and has no moment.
  const told = all.findLast(({ text }) => playCaption.endsWith(text))?.stop;
  if (!paused || !told || paused.includes(playCaption)) return;
  const shown = all.findLast(({ text }) => text === paused)?.stop ?? stop;
  expect(
    shown.event >= told.event || shown.atMicros >= told.atMicros,
    `“${playCaption}” goes back to “${paused}”`,
  ).toBe(true);
};

const checkRowOrder = (run): void => {
  const times = listWhatHappened(run, requestRowsOf(run))
    .filter(({ type }) => ['request', 'fault', 'repair', 'action'].includes(type))
    .map(({ beganAtMicros }) => beganAtMicros);
  expect(times).toEqual(times.toSorted((one, other) => one - other));
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'takes no caption back at a pause, and keeps the rows in the user’s order',
    { count: 1, cost: 40 },
    async (seeds) => {
      for (const seed of seeds) {
        const play = await openFreePlayForImpatientWalk(protocol, seed);
        for (const moment of walkWithoutWaiting(play, seed)) {
          const { playCaption } = play.session.store.getState();
          if (playCaption) checkPause(play.run(), playCaption);
          if (moment === 'action') checkRowOrder(play.run());
        }
        checkRowOrder(play.run());
      }
    },
  );

  it('tells who replied to a first write in its last caption, and in no caption of its own', async () => {
    const play = await openFreePlay(protocol);
    play.session.play();
    sendMainRequest(play);
    const captions = playUntilCaptionSettles(play);
    const [request] = play.run().operations;
    const stop = currentCaptionStop(play.run());
    const isWrite = ['put', 'transaction'].includes(request?.operation.kind);
    if (!isWrite || protocol.readsReturn === 'beliefs' || request.result?.kind !== 'done') return;
    const reply = new RegExp(`${request.answeredBy}[^.]* replied to ${request.client}`);
    // Beside a last step, there may be room only for the fact.
    expect(captions.at(-1)).toMatch(new RegExp(`${reply.source}|\\. Your .* was acknowledged`));
    expect(captions.slice(0, -1).filter((each) => reply.test(each))).toEqual([]);
    const { lastStep: _, ...alone } = stop;
    expect(headlineOf(alone)).toMatch(reply);
  });
};

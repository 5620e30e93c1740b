import { expect, it } from 'vitest';
import { isRegistered, storiesUnderTest } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { readingMillis, stopsOf } from '../../scenario/stories/story-stops.ts';
import { pageSession } from '../store.ts';
import { cacheCommentary } from './added-stops.ts';
import { computeCommentary } from './commentary.ts';
import { storyNavigation } from './story.ts';
import { firstStopMicros, isStory, isWaitingForUser, storyPositionOf } from './story-state.ts';

const FRAME_MILLIS = 50;

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('gives every stop enough reading time during playback', async () => {
    for (const entry of storiesUnderTest(protocol).filter(({ scenario }) => isStory(scenario))) {
      // A copy shares no cached commentary with other tests.
      const scenario = { ...entry.scenario };
      await cacheCommentary(scenario, () => computeCommentary(protocol, scenario));
      pageSession.open(protocol, scenario, firstStopMicros(entry.scenario) ?? 0, {
        isPausePressed: true,
      });
      pageSession.setSpeed(1);
      const shownMillis = new Map<string, number>();
      pageSession.play();
      for (
        let frames = 0;
        storyPositionOf(pageSession.playback.theRun())?.isOver === false;
        frames++
      ) {
        if (frames > 1_000_000) throw new Error(`${entry.id} never ends.`);
        const run = pageSession.playback.theRun();
        if (isWaitingForUser(run, pageSession.store.getState().answers)) {
          // Answer each question and perform each awaited action immediately.
          storyNavigation.answer(0);
          const awaiting = storyPositionOf(run)?.awaiting ?? null;
          if (awaiting !== null) {
            shownMillis.set(awaiting.text, Number.POSITIVE_INFINITY);
            storyNavigation.next();
          }
        }
        const place = storyPositionOf(pageSession.playback.theRun());
        const text = place?.stops[place.index]?.text ?? '';
        if (pageSession.store.getState().mode === 'paused') {
          // Playback stays paused at a violation until the user continues.
          shownMillis.set(text, Number.POSITIVE_INFINITY);
          pageSession.play();
        }
        shownMillis.set(text, (shownMillis.get(text) ?? 0) + FRAME_MILLIS);
        pageSession.frame(FRAME_MILLIS);
      }
      // A story that ends on its last caption must stay on that frame while it is read.
      const { atMicros, text: last } = stopsOf(entry.scenario.captions).at(-1);
      while (
        pageSession.playback.theRun().nowMicros === atMicros &&
        (shownMillis.get(last) ?? 0) < readingMillis(last)
      ) {
        shownMillis.set(last, (shownMillis.get(last) ?? 0) + FRAME_MILLIS);
        pageSession.frame(FRAME_MILLIS);
      }
      // Pressing Play dismisses the first stop.
      for (const { text } of stopsOf(entry.scenario.captions).slice(1)) {
        expect(shownMillis.get(text), `${entry.id}: ${text}`).toBeGreaterThanOrEqual(
          readingMillis(text),
        );
      }
    }
  });
};

import { expect, onTestFinished, vi } from 'vitest';
import { positionOfStop, runToCompletion } from '../../../narration/index.ts';
import { playToEnding } from '../../../narration/retelling.ts';
import { listCaptionsSoFar } from '../../../narration/stops/to-story.ts';
import { regressionSeedsOf } from '../../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { parseScenario } from '../../../scenario/schema/schema.ts';
import { pageSession, type Session } from '../../../session/store.ts';
import { setAuthoring } from '../../../session/story/authoring.ts';
import { loadAndShowStorySteps } from '../../../session/story/edited-run.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { sendMainRequest } from '../../../session/testing/main-request.ts';
import { openFreePlay } from '../../../session/testing/open-free-play.ts';
import {
  actAtRandom,
  createRandomPicker,
  generateRandomSetup,
} from '../../../session/testing/walks.ts';
import { streamKey } from '../../../sim/data/random.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { messageIdOf } from '../../../sim/run/record.ts';
import { selectMessagesWithArrows } from '../../../stage/labels/use-message-labels.ts';
import { drawnQuorumProof } from '../../../stage/proof.ts';
import { awaitedChecklists } from '../../../stage/quorums/meters.ts';
import { shownQuorums } from '../../../stage/quorums/shown-quorums.ts';
import { captionBandSubjectOf } from '../../run/story/band-subject.ts';
import { loadPrintout } from '../print/load-printout.ts';
import { editCaptions } from './edit-captions.ts';

const settle = (session: Session): void => {
  const state = session.store.getState;
  while (state().pendingSeek !== null || state().mode === 'playing') session.frame(100);
};

const pictureOf = ({ store }: Session) => {
  const state = store.getState();
  return {
    actionCount: state.run.interventions.filter(({ index }) => index < state.run.eventCount).length,
    arrows: selectMessagesWithArrows(state).map(messageIdOf),
    proof: drawnQuorumProof(state)?.messages.map(messageIdOf),
    quorums: [...shownQuorums(state, false), ...awaitedChecklists(state)],
  };
};

/** Takes three actions, at endings and between phases, and returns the picture of each caption. */
const playFreely = async (protocol: Protocol, seed: number) => {
  const pick = createRandomPicker(streamKey(seed, protocol.id));
  const play = await openFreePlay(protocol, undefined, generateRandomSetup(protocol, pick));
  for (const act of [sendMainRequest, actAtRandom, actAtRandom]) {
    act(play, pick);
    pick([play.next, play.follow, play.follow])();
  }
  const { scenario } = play.run();
  const whole = runToCompletion(playToEnding(protocol, scenario));
  play.session.followSubject(captionBandSubjectOf);
  const pictures = listCaptionsSoFar(whole).map(({ stop }) => {
    play.session.playback.startSeek(positionOfStop(whole, stop));
    settle(play.session);
    return pictureOf(play.session);
  });
  return { pictures, scenario };
};

/** Goes through the page's story from its first stop, and returns the picture of each. */
const stepThrough = () => {
  const { theRun } = pageSession.playback;
  const { captions } = theRun().scenario;
  pageSession.seekTo(captions[0].atMicros);
  settle(pageSession);
  return captions.map(({ atMicros }) => {
    // A violation can have a stop of its own in between.
    while (theRun().nowMicros < atMicros) {
      storyNavigation.next();
      settle(pageSession);
    }
    return pictureOf(pageSession);
  });
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'keeps every picture after Edit captions, and when it is reopened with all captions reworded',
    { count: 1, cost: 30, regressions: regressionSeedsOf(protocol, 'editedRuns') },
    async (seeds) => {
      vi.stubGlobal('location', new URL('https://example.org/'));
      vi.stubGlobal('matchMedia', () => ({ matches: true }));
      onTestFinished(pageSession.followSubject(captionBandSubjectOf));
      onTestFinished(() => setAuthoring(false));
      for (const seed of seeds) {
        const { pictures, scenario } = await playFreely(protocol, seed);
        pageSession.open(protocol, scenario, 0, { isPausePressed: true });
        await editCaptions();
        expect(stepThrough()).toEqual(pictures);

        setAuthoring(false);
        const edited = pageSession.playback.theRun().scenario;
        const captions = edited.captions.map((each, index) => ({ ...each, text: `No. ${index}` }));
        const reopen = () => {
          const file = JSON.parse(JSON.stringify({ ...edited, captions }));
          pageSession.open(protocol, parseScenario(file).scenario, 0, { isPausePressed: true });
        };
        reopen();
        await loadAndShowStorySteps(pageSession, pageSession.playback.theRun());
        expect(stepThrough()).toEqual(pictures);

        reopen();
        const { pages } = await loadPrintout(new AbortController().signal);
        const slides = pages.map(({ sides: [{ subject, view }] }) => {
          view.followSubject(() => subject);
          return pictureOf(view);
        });
        expect(slides).toEqual(pictures);
      }
    },
  );
};

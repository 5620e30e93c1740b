import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { solutionOf } from '../../../scenario/stories/run-question.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { mayTitleRevealAnswer } from '../../../session/lecture/item-title.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { stepRun } from '../../../session/page/stepping.ts';
import { openLink } from '../../../session/routing/open-link.ts';
import { pageSession } from '../../../session/store.ts';
import { questionWithFeedbackAt, visibleQuestionsAt } from '../../../session/story/predictions.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { storyPositionOf } from '../../../session/story/story-state.ts';
import { captionBandContentOf } from './band-content.ts';

export const appliesTo = isRegistered;

const MAX_PRESSES = 80;
const { getState } = pageSession.store;
const run = pageSession.playback.theRun;

/** Presses one key until it leaves the item, and returns what the class sees on the way. */
const walk = async (direction) => {
  const screens = [];
  const leave = vi.fn();
  while (leave.mock.calls.length === 0 && screens.length < MAX_PRESSES) {
    await storyNavigation.loadCommentary();
    while (getState().pendingSeek !== null || getState().mode === 'playing') pageSession.frame(100);
    const position = storyPositionOf(run());
    const { isGenerated, text } = captionBandContentOf(getState());
    screens.push({
      text,
      isGenerated,
      asked: visibleQuestionsAt(position, {}).asked?.ask,
      marked: questionWithFeedbackAt(position),
      hidesTitle: mayTitleRevealAnswer(run()),
      following: position.stops[position.index + 1]?.text,
    });
    stepRun(direction, leave);
  }
  expect(leave).toHaveBeenCalledOnce();
  return screens;
};

export const tests: SharedTests = (protocol) => {
  beforeEach(() => {
    vi.stubGlobal('location', new URL('https://example.org/'));
    usePageLayout.setState({ isPresenting: true });
  });

  afterEach(() => {
    vi.unstubAllGlobals();
    usePageLayout.setState({ isPresenting: false });
    useCourseContext.setState(NO_COURSE);
  });

  it('follows each question with its marked and written answer, and retraces the presses', async () => {
    for (const { id, scenario } of protocol.scenarios) {
      const asks = scenario.captions?.flatMap(({ ask }) => ask ?? []) ?? [];
      if (asks.length === 0) continue;
      const slide = { address: `#/${protocol.id}/${id}`, title: scenario.title };
      useCourseContext.setState({
        ...NO_COURSE,
        course: { steps: [{ slide }] },
        opened: 0,
        isReturning: false,
      });
      await openLink(
        slide.address,
        { loadProtocol: async () => protocol },
        new AbortController().signal,
      );
      const screens = await walk('next');
      expect(
        screens.flatMap(({ asked }) => asked ?? []),
        id,
      ).toEqual(asks);
      for (const [index, { asked, following, hidesTitle }] of screens.entries()) {
        if (!asked) continue;
        expect(hidesTitle, id).toBe(true);
        expect(screens[index + 1], id).toMatchObject({ marked: asked, text: following });
        expect(solutionOf(protocol, run().scenario, asked).option, id).not.toBeNull();
      }
      if (!scenario.rulesOff?.length)
        expect(
          screens.filter(({ isGenerated }) => isGenerated),
          id,
        ).toEqual([]);
      expect((await walk('back')).toReversed(), id).toEqual(screens);
    }
  });
};

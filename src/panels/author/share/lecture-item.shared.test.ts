import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { currentCaptionStop, loadNarrator, nextStopTimeMicros } from '../../../narration/index.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { storyRun } from '../../../protocols/testing/scenario-runs.ts';
import { stopsOf } from '../../../scenario/stories/story-stops.ts';
import { sendDefaultWrite } from '../../../session/actions/instant-requests.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { startExperiment } from '../../../session/free-play/actions.ts';
import { loadFinalItemRun } from '../../../session/lecture/last-run.ts';
import { keyReceivers } from '../../../session/page/controls.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { hasStopAfter } from '../../../session/page/run-edges.ts';
import { stepRun } from '../../../session/page/stepping.ts';
import { openLink } from '../../../session/routing/open-link.ts';
import { sharedViewOf } from '../../../session/routing/shared-view.ts';
import { pageSession } from '../../../session/store.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { isStory } from '../../../session/story/story-state.ts';
import { rewordCaptionForViewer } from '../../../session/text/address-viewer.ts';
import { shuffled, streamKey } from '../../../sim/data/random.ts';
import { captionBandContentOf } from '../../run/story/band-content.ts';
import { loadPrintout } from '../print/load-printout.ts';
import { embedLinksOf } from './embed-links.ts';
import { lectureItem, lectureRunPartOf } from './lecture-item.ts';
import { defaultLinkStart } from './share-link.ts';

export const appliesTo = isRegistered;

const MAX_PRESSES = 80;

const FOUND = `# Found (ends 400 ms)
with nodes 5
change enough-votes to "|votes| >= 2"
0 ms partition n1 n2
`;

const { getState } = pageSession.store;
const run = pageSession.playback.theRun;

/** Finishes any motion, and returns the caption. */
const settle = (): string => {
  // A second press skips a story's motion.
  if (getState().mode === 'playing' && isStory(run().scenario)) storyNavigation.next();
  while (getState().pendingSeek !== null || pageSession.playback.isDriven()) pageSession.frame(100);
  return captionBandContentOf(getState()).text;
};

/** Opens an item of a lecture, and steps through it. */
const walk = async (protocol, address: string, direction): Promise<string[]> => {
  usePageLayout.setState({ isPresenting: true });
  useCourseContext.setState({
    ...NO_COURSE,
    course: { steps: [{ slide: { address } }] },
    opened: 0,
    isReturning: direction === 'back',
  });
  await openLink(address, { loadProtocol: async () => protocol }, new AbortController().signal);
  return pressUntilLeft(direction);
};

/** Presses one key of the remote until it leaves the run, and returns the captions. */
const pressUntilLeft = async (direction): Promise<string[]> => {
  const captions = [];
  const leave = vi.fn();
  while (leave.mock.calls.length === 0 && captions.length < MAX_PRESSES) {
    captions.push(settle());
    const isTurn = currentCaptionStop(run())?.turn !== undefined;
    stepRun(direction, leave);
    if (isTurn) await vi.dynamicImportSettled();
  }
  expect(leave).toHaveBeenCalledOnce();
  return captions;
};

/** Saves the run with the default choice, and plays it backwards and then forwards. */
const present = async (protocol, previous?): Promise<string[]> => {
  const part = lectureRunPartOf(getState(), defaultLinkStart(run().scenario));
  const { link } = await lectureItem(part, sharedViewOf(pageSession, 'all'), previous);
  const backwards = await walk(protocol, link, 'back');
  const forwards = await walk(protocol, link, 'next');
  expect(backwards.toReversed()).toEqual(forwards);
  return forwards;
};

export const tests: SharedTests = (protocol) => {
  const pick = (name: string, list) => shuffled(streamKey(1, `${protocol.id} ${name}`), list)[0];

  beforeEach(async () => {
    vi.stubGlobal('location', new URL('https://example.org/'));
    vi.stubGlobal('matchMedia', () => ({ matches: true }));
    await loadNarrator(protocol);
    const { opensAtMicros = 0, scenario } = freePlayOf(protocol);
    pageSession.open(protocol, scenario, Math.max(opensAtMicros, 1_000), { isPausePressed: true });
  });

  afterEach(() => {
    vi.unstubAllGlobals();
    keyReceivers.setState({ deck: null });
    usePageLayout.setState({ isPresenting: false });
    useCourseContext.setState(NO_COURSE);
  });

  it('shows untouched free play as one picture', async () => {
    expect(await present(protocol)).toEqual([protocol.summary]);
  });

  it('plays a rehearsal from its first action to the saved moment, and adds no action', async () => {
    const rehearsed = [];
    const rehearse = (presses: number): void => {
      rehearsed.push(settle());
      for (let press = 0; press < presses && nextStopTimeMicros(run()) !== null; press++) {
        pageSession.nextMoment();
        rehearsed.push(settle());
      }
    };
    const node = `n${pick('node', [...Array(run().scenario.nodes).keys()]) + 1}`;
    sendDefaultWrite(undefined, pageSession);
    if (getState().touched) rehearse(pick('write', [1, 2, 3]));
    pageSession.intervene({ kind: 'kill', node });
    rehearse(pick('crash', [1, 2, 9]));
    const { length } = run().scenario.script;
    expect(await present(protocol)).toEqual(rehearsed);
    expect(run().scenario.script).toHaveLength(length);
  });

  it('has the same steps in a deck, on slides and in a handout, and adds no action', async () => {
    const { signal } = new AbortController();
    expect(await embedLinksOf(sharedViewOf(pageSession), 'moment')).toBeUndefined();
    sendDefaultWrite(undefined, pageSession);
    settle();
    if (getState().touched) pageSession.nextMoment();
    settle();
    pageSession.intervene({ kind: 'kill', node: pick('victim', ['n1', 'n2']) });
    settle();
    const { script } = run().scenario;
    const { play } = await embedLinksOf(sharedViewOf(pageSession), 'moment');
    const slides = (await loadPrintout(signal)).pages.map(({ sides }) => sides[0].caption);
    const handout = await loadFinalItemRun(play, signal);
    expect([...handout.steps, handout.caption]).toEqual(slides);
    keyReceivers.setState({ deck: { leave: vi.fn(), blank: vi.fn() } });
    await openLink(play, { loadProtocol: async () => protocol }, signal);
    const address = (text: string) => rewordCaptionForViewer(text, null, getState());
    expect((await pressUntilLeft('next')).map(address)).toEqual(slides);
    expect((await pressUntilLeft('back')).map(address)).toEqual(slides.toReversed());
    expect(run().scenario.script).toEqual(script);
  });

  it.each([0, 1])(
    'starts at the first new action only if it continues the item before (%i)',
    async (seedChange) => {
      pageSession.intervene({ kind: 'kill', node: 'n1' });
      const first = settle();
      pageSession.nextMoment();
      settle();
      const { nowMicros, scenario } = run();
      pageSession.seekTo(nowMicros + 1_000);
      pageSession.intervene({ kind: 'restart', node: 'n1' });
      const second = settle();
      pageSession.nextMoment();
      settle();
      const previous = {
        scenario: { ...scenario, seed: scenario.seed + seedChange },
        endMicros: nowMicros,
      };
      expect((await present(protocol, previous))[0]).toBe(seedChange === 0 ? second : first);
    },
  );

  if (protocol.id === 'raft')
    it('keeps suggesting actions in a deck that has embedded an empty free play', async () => {
      keyReceivers.setState({ deck: { leave: vi.fn(), blank: vi.fn() } });
      await openLink(
        '#/raft/free-play?t=1',
        { loadProtocol: async () => protocol },
        new AbortController().signal,
      );
      expect(hasStopAfter(run())).toBe(true);
      pageSession.intervene({ kind: 'kill', node: 'n1' });
      pageSession.skipToEnding();
      settle();
      expect([nextStopTimeMicros(run()), hasStopAfter(run())]).toEqual([null, true]);
    });

  if (protocol.id === 'raft')
    it('plays a found run from its start, although it was opened at its end', async () => {
      const { scenario } = storyRun(protocol, FOUND);
      pageSession.open(protocol, scenario, scenario.untilMicros, { isPausePressed: true });
      await loadNarrator(protocol);
      const captions = await present(protocol);
      expect(captions[0]).not.toContain('violated');
      expect(captions.slice(2).join()).toContain('violated');
    });

  it('plays a story from its first caption to its end', async () => {
    const { scenario } = protocol.scenarios.find(({ id }) => id === 'first-visit');
    pageSession.open(protocol, scenario, 0, { isPausePressed: true });
    const written = stopsOf(scenario.captions).map(({ text }) => text);
    const captions = await present(protocol);
    expect(captions.filter((text) => written.includes(text))).toEqual(written);
    expect(captions).not.toContain('The end.');
    expect(captions.at(-1)).toContain(scenario.afterwards ?? written.at(-1));
  });

  it('plays an experiment that was only opened up to its answer', async () => {
    const { experiments } = await loadNarrator(protocol);
    // One without a setup has the same script as untouched free play.
    const bare = experiments.find(({ setup }) => !setup?.length);
    startExperiment(pageSession, bare ?? pick('experiment', experiments), true);
    expect(await present(protocol)).not.toContain(protocol.summary);
    expect([nextStopTimeMicros(run()), currentCaptionStop(run()).turn]).toEqual([null, undefined]);
  });
};

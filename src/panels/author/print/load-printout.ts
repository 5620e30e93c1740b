import { FREE_PLAY_TITLE } from '../../../protocols/free-play.ts';
import type { View } from '../../../scenario/links/view.ts';
import { UNTITLED_STORY } from '../../../scenario/stories/untitled.ts';
import { partnerOf } from '../../../session/branches/branches.ts';
import { openStill } from '../../../session/lecture/open-still.ts';
import { linkedTab } from '../../../session/routing/shown-view.ts';
import { session } from '../../../session/store.ts';
import { hasOwnActions } from '../../../session/story/own-run.ts';
import { printedStops } from '../../../session/story/printed-story.ts';
import { isStory } from '../../../session/story/story-state.ts';
import { modifiedText } from '../../../session/text/disabled-rules.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Page, Printout } from './printout.ts';

const loadStoryPages = async (
  { protocol, scenario: story }: Run,
  shown: View,
  signal: AbortSignal,
): Promise<Pick<Printout, 'pages'>> => {
  const pages: Page[] = [];
  for (const { question, scenario, stop } of printedStops(protocol, story)) {
    const { atMicros, subject, text } = stop;
    const view = await openStill(protocol, { atMicros, eventCount: null, scenario }, shown, signal);
    pages.push({ atMicros, question, sides: [{ title: '', caption: text, subject, view }] });
  }
  return { pages };
};

const loadDiagram = async (run: Run | undefined): Promise<Printout['diagram']> => {
  if (run === undefined || !hasOwnActions(run)) return undefined;
  const drawing = (await import('../../inspect/run-diagram/drawing.ts')).drawRun(run);
  return drawing?.fitsSlide ? drawing : undefined;
};

/** Opens the page's run or pair once for each of its stops, with the figure that is on screen. */
export const loadPrintout = async (signal: AbortSignal): Promise<Printout> => {
  const run = session.playback.theRun();
  const { protocol, scenario } = run;
  const partner = partnerOf(session.treeNow());
  if (partner) return (await import('./export/pair-pages.ts')).loadPairPages(run, partner, signal);
  const { sideView } = session.store.getState();
  const isFigure = sideView === 'messages' || sideView.startsWith('figure');
  const view = { tab: isFigure ? linkedTab(sideView) : 'figure' };
  const loadPages = isStory(scenario)
    ? loadStoryPages
    : (await import('./export/run-pages.ts')).loadRunPages;
  const loaded = await loadPages(run, view, signal);
  const names = [protocol.title, scenario.title, modifiedText(protocol, scenario)];
  return {
    ...loaded,
    title: [...new Set(names)]
      .filter((name) => name && name !== FREE_PLAY_TITLE && name !== UNTITLED_STORY)
      .join(' · '),
    diagram: await loadDiagram(loaded.pages.at(-1)?.sides[0]?.view.playback.theRun()),
  };
};

import type { ComparisonPlayer } from '../../../../session/comparison/player.ts';
import { openStill } from '../../../../session/lecture/open-still.ts';
import { MAX_PAGES, type Page, type Printout } from '../printout.ts';

/** Makes a page for each step of two runs. A last step that is only offered is left out until the user takes it. */
export const loadComparisonPages = async (
  title: string,
  { restIndex, sides, steps, store }: ComparisonPlayer,
  signal: AbortSignal,
): Promise<Printout> => {
  const count = Math.max(restIndex, store.getState().reachedIndex) + 1;
  const pages: Page[] = [];
  for (const step of steps.slice(0, Math.min(count, MAX_PAGES))) {
    const stills = sides.map(async ({ label, session }, side) => {
      const { protocol, scenario } = session.playback.theRun();
      const { atMicros = 0, subject, text = '' } = step[side] ?? {};
      const view = await openStill(protocol, { atMicros, eventCount: null, scenario }, {}, signal);
      return { title: label, caption: text, subject, view };
    });
    pages.push({ sides: await Promise.all(stills) });
  }
  return { title, pages, isCut: count > MAX_PAGES };
};

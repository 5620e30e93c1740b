import { loadGuide } from '../../../../narration/index.ts';
import { hasFreeActions, isFreePlay } from '../../../../protocols/free-play.ts';
import type { View } from '../../../../scenario/links/view.ts';
import { playToEnding } from '../../../../session/lecture/enter-item.ts';
import { openStill } from '../../../../session/lecture/open-still.ts';
import { listRunSteps } from '../../../../session/lecture/run-steps.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { MAX_PAGES, type Page, type Printout } from '../printout.ts';

/** Makes a page for each step of a run without written captions, up to its last action's result. An idle cluster gets one. */
export const loadRunPages = async (
  { nowMicros, protocol, scenario: given }: Run,
  shown: View,
  signal: AbortSignal,
): Promise<Pick<Printout, 'isCut' | 'pages'>> => {
  await loadGuide(protocol);
  const now = { atMicros: nowMicros, eventCount: null };
  const end = playToEnding(protocol, { ...now, scenario: given });
  const { scenario } = end;
  const isIdle = isFreePlay(scenario) && !hasFreeActions(scenario);
  const played = isIdle ? [] : listRunSteps(await openStill(protocol, end, {}, signal));
  const steps =
    played.length > 0 ? played : [{ ...now, text: protocol.summary, subject: undefined }];
  const pages: Page[] = [];
  for (const { subject, text, ...moment } of steps.slice(0, MAX_PAGES)) {
    const view = await openStill(protocol, { ...moment, scenario }, shown, signal);
    pages.push({ atMicros: moment.atMicros, sides: [{ title: '', caption: text, subject, view }] });
  }
  return { pages, isCut: steps.length > MAX_PAGES };
};

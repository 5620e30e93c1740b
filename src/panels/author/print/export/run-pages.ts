import {
  formatAsPastSentence,
  hasHappened,
  isNarratedAsWholeScript,
  isSteppedByPhase,
  loadNarrator,
  MAX_EVENTS_READ_BACK,
  stopsAroundPosition,
} from '../../../../narration/index.ts';
import { hasFreeActions, isFreePlay } from '../../../../protocols/free-play.ts';
import type { View } from '../../../../scenario/links/view.ts';
import { currentBranch } from '../../../../session/branches/branches.ts';
import { indistinguishableRunCaption } from '../../../../session/branches/other-run-caption.ts';
import { playToEnding } from '../../../../session/lecture/enter-item.ts';
import { openPausedSession, openPausedSessions } from '../../../../session/lecture/open-still.ts';
import { type ComputedRunStep, runStepsBackwards } from '../../../../session/lecture/run-steps.ts';
import { isMomentBefore } from '../../../../session/lecture/span.ts';
import type { SharedView } from '../../../../session/routing/shared-view.ts';
import type { RunMoment } from '../../../../session/state.ts';
import type { Session } from '../../../../session/store.ts';
import { rewordCaptionForViewer } from '../../../../session/text/address-viewer.ts';
import type { Run } from '../../../../sim/run/run.ts';
import type { Printout, PrintoutPage } from '../printout.ts';
import { describeRunBeforeFirstPage, MAX_PAGES, stepsOfLatestActions } from './latest-steps.ts';

/** Returns whether a run is open-ended, so that it has no final result at which a printout could end. */
const isPlayground = (run: Run): boolean =>
  !isSteppedByPhase(run) ||
  !(isFreePlay(run.scenario) || isNarratedAsWholeScript(run) || run.scenario.script.length > 0);

/**
 * Returns a session's latest steps in time order. It returns at most `MAX_PAGES + 1`, so that the caller can tell
 * whether any are left out.
 */
const listLatestSteps = async (
  played: Session,
  signal: AbortSignal,
): Promise<ComputedRunStep[]> => {
  const steps: ComputedRunStep[] = [];
  for (const step of runStepsBackwards(played)) {
    if (steps.unshift(step) > MAX_PAGES) break;
    // Yields to the event loop, because listing the previous action's steps needs a lookahead (a copy of the run,
    // simulated ahead), which is slow.
    if (step.isAction) await new Promise((resolve) => setTimeout(resolve));
    signal.throwIfAborted();
  }
  return steps;
};

/**
 * Returns a step for a moment that lies between two steps. Its caption is the latest outcome so far, even a routine one
 * such as a busy cluster's tenth commit.
 */
const describeMoment = ({ playback, store }: Session, moment: RunMoment): ComputedRunStep => {
  const run = playback.theRun();
  const step = { ...moment, subject: undefined, isAction: false };
  const stop = stopsAroundPosition(run).findLast((each) => hasHappened(each, run));
  if (stop === undefined) return { ...step, text: run.protocol.summary };
  const text = rewordCaptionForViewer(stop.text, stop, store.getState(), true);
  return stop.atMicros === run.nowMicros
    ? { ...step, text, subject: stop.subject }
    : { ...step, text: formatAsPastSentence(stop, text) };
};

const listSteps = async (run: Run, signal: AbortSignal) => {
  const { nowMicros, protocol, scenario, world } = run;
  const isMidInstant = world.nextEventMicros() === nowMicros;
  const now = { atMicros: nowMicros, eventCount: isMidInstant ? run.eventCount : null };
  const idle = { ...now, text: protocol.summary, subject: undefined, isAction: false };
  if (isFreePlay(scenario) && !hasFreeActions(scenario)) return { scenario, steps: [idle] };
  const endsNow = isPlayground(run);
  const end = endsNow
    ? { ...now, scenario }
    : playToEnding(protocol, { ...now, eventCount: null, scenario });
  const played = await openPausedSession(protocol, end, {}, signal);
  const steps = await listLatestSteps(played, signal);
  const last = steps.at(-1);
  if (endsNow && (last === undefined || isMomentBefore(last, now)))
    steps.push(describeMoment(played, now));
  return { scenario: end.scenario, steps: steps.length > 0 ? steps : [idle] };
};

/**
 * Makes a page for each step of a run that has no written captions, up to the result of its last action. An open-ended
 * run stops at the moment shown, and a cluster without any action gets only one page.
 */
export const loadRunPages = async (
  run: Run,
  shown: View,
  signal: AbortSignal,
): Promise<Pick<Printout, 'omission' | 'pages'>> => {
  await loadNarrator(run.protocol);
  const { scenario, steps } = await listSteps(run, signal);
  const kept = stepsOfLatestActions(steps, ({ isAction }) => isAction);
  const entries = kept.map((step) => ({ ...step, scenario }));
  const stills = await openPausedSessions(run.protocol, entries, shown, signal);
  // True if the run is so long that only its recent outcomes were read. The earlier part is then reported as left out.
  const isUnread = !isSteppedByPhase(run) && run.eventCount > MAX_EVENTS_READ_BACK;
  return {
    pages: stills.map(({ atMicros, subject, text, view }) => ({
      atMicros,
      sides: [{ title: '', caption: text, subject, view }],
    })),
    omission: kept.length < steps.length || isUnread ? describeRunBeforeFirstPage(kept) : undefined,
  };
};

/**
 * Makes the two pages for an indistinguishable run (“For all n3 knows…”): one moment of the user's run, and the same
 * moment of the other run.
 */
export const loadIndistinguishableRunPages = async (
  first: SharedView,
  other: SharedView,
  signal: AbortSignal,
): Promise<Pick<Printout, 'pages'>> => {
  await loadNarrator(first.protocol);
  const { twin } = currentBranch(other.tree);
  const loadPage = async (shared: SharedView): Promise<PrintoutPage> => {
    const view = await openPausedSession(shared.protocol, shared, shared.view, signal);
    const { text } = describeMoment(view, shared);
    const offer = twin?.claim && `For all ${twin.observer} knows, ${twin.claim}.`;
    const caption =
      (shared === first ? offer : indistinguishableRunCaption(view.playback.theRun(), twin)) ??
      text;
    const title = shared === first ? 'Your run' : 'Another run';
    return { atMicros: shared.atMicros, sides: [{ title, caption, subject: undefined, view }] };
  };
  return { pages: await Promise.all([first, other].map(loadPage)) };
};

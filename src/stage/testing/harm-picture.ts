import { onTestFinished } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { keepMarkedViolationUpdated } from '../../session/harm/follow-harm.ts';
import { createSession, type Session } from '../../session/store.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { violationLabelSurroundingsOf } from '../harm/harm-scene.ts';
import { placeViolationLabel } from '../harm/place-harm.ts';
import { composeStage } from './compose.ts';
import type { StageSizeInWindow } from './screens.ts';

/** Returns a story's stage in the two smallest common windows. One with a question reserves room for it. */
export const stagesOnSmallScreens = ({ captions = [] }: Scenario): readonly StageSizeInWindow[] => {
  const asks = stopsOf(captions).some(({ ask }) => ask !== null);
  return [
    { name: '1366x657', pixels: { width: 907, height: asks ? 346 : 386 }, isPresenting: false },
    { name: '390x664', pixels: { width: 390, height: asks ? 240 : 371 }, isPresenting: false },
  ];
};

/** Returns the time at which a run violates a property, or null if that is about progress. */
export const safetyViolationMicros = (run: Run, property: string): Micros | null => {
  const monitor = run.protocol.monitors.find(({ id }) => id === property);
  if ((monitor?.isAboutTime || monitor?.boundMicros) && !monitor.isTimedSafety) return null;
  const [verdict] = judgeRun(run, { properties: [property] });
  if (verdict?.holds !== false) throw new Error(`The run does not break ${property}.`);
  return verdict.status === 'violated' ? verdict.atMicros : null;
};

/** Moves a session to a time, however many frames that takes. */
export const seekFully = (session: Session, micros: Micros): void => {
  session.seekTo(micros);
  while (session.store.getState().pendingSeek !== null) session.frame(0);
};

/** Opens a scenario at a time, as a link does. */
export const openScenarioAt = (protocol: Protocol, scenario: Scenario, micros: Micros): Session => {
  const session = createSession();
  session.open(protocol, scenario, micros, { remember: false, isPausePressed: true });
  while (session.store.getState().pendingSeek !== null) session.frame(0);
  return session;
};

/** Marks a session's violations, as its stage would, until the test ends. */
export const markViolationsDuringTest = (session: Session): Session => {
  onTestFinished(keepMarkedViolationUpdated(session.store, session.playback.theRun()));
  return session;
};

/** Places a session's callout as the page does. */
export const composeViolationLabel = (
  { store }: Session,
  screen: StageSizeInWindow,
  isMoving = false,
) => {
  const state = store.getState();
  const { boundaries, layout, obstacles, texts, words } = composeStage(state, screen);
  const scene = violationLabelSurroundingsOf(state, layout);
  if (state.harm === null || scene === null) throw new Error('The stage marks no violation.');
  const around = isMoving
    ? { texts: obstacles, counts: [] }
    : { texts, counts: words.map(({ box }) => box) };
  const placed = placeViolationLabel(state.harm, scene, { ...around, boundaries, isMoving });
  return { boundaries, layout, placed, scene };
};

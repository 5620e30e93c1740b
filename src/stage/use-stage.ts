import { useEffect, useLayoutEffect, useRef } from 'react';
import { failedCheckOf } from '../session/labs/protocol.ts';
import { type SessionState, useContextSession, useSession } from '../session/store.ts';
import { causalHighlightOf } from '../session/view/causal-highlight.ts';
import { clusterSummaryOf } from '../session/view/cluster-summary.ts';
import type { Run } from '../sim/run/run.ts';
import { type Emphasis, HighlightTracker, type StageHighlight } from './highlight.ts';
import { type StageViewModel, StageViewModelBuilder } from './stage-view.ts';

interface Watching {
  readonly watcher: StageViewModelBuilder;
  readonly revision: number;
  readonly subject: SessionState['subject'];
  readonly harm: SessionState['harm'];
  readonly view: StageViewModel;
}

/** The last view of each run. */
const watchings = new WeakMap<Run, Watching>();

/** Returns the stage view of a session, or null if it has no run. */
export const stageViewModelOf = ({
  run,
  revision,
  subject,
  harm,
}: SessionState): StageViewModel | null => {
  if (run === null) return null;
  const last = watchings.get(run);
  if (last?.revision === revision && last.subject === subject && last.harm === harm)
    return last.view;
  const watcher = last?.watcher ?? new StageViewModelBuilder();
  const view = watcher.build(run, subject.keys, clusterSummaryOf({ run, revision, subject, harm }));
  watchings.set(run, { watcher, revision, subject, harm, view });
  return view;
};

/** Selects part of the stage view and renders when it changes. Returns null without a run. */
export const useStageViewModel = <Piece>(select: (view: StageViewModel) => Piece): Piece | null =>
  useSession((state) => {
    const view = stageViewModelOf(state);
    return view === null ? null : select(view);
  });

interface Lighting {
  readonly watcher: HighlightTracker;
  readonly state: SessionState;
  readonly light: StageHighlight | null;
}

/** The last highlight of each run. */
const lightings = new WeakMap<Run, Lighting>();

/**
 * Returns whether the selected event is the step that a lab's failed check blames. Nothing is faded in that case,
 * because the check's evidence is often concurrent with that step.
 */
const showsBlamedStep = ({ run, selection, stoppedAt }: SessionState): boolean =>
  selection?.kind === 'event' &&
  stoppedAt?.eventCount === run?.eventCount &&
  failedCheckOf(run) !== undefined;

/** Returns the current highlight, or null if there is none. */
export const stageHighlightOf = (state: SessionState): StageHighlight | null => {
  const { run, selection } = state;
  if (run === null) return null;
  const last = lightings.get(run);
  if (last?.state === state) return last.light;
  const watcher = last?.watcher ?? new HighlightTracker();
  const events = showsBlamedStep(state) ? null : causalHighlightOf(state);
  const message = selection?.kind === 'message' ? selection.id : null;
  const light = events === null ? null : watcher.highlightFor(run, events, message);
  lightings.set(run, { watcher, state, light });
  return light;
};

/**
 * Returns `lit` or `faded` for something on the stage, according to `isLit`, or undefined if nothing is highlighted.
 */
export const useEmphasis = (isLit: (light: StageHighlight) => boolean): Emphasis | undefined =>
  useSession((state) => {
    const light = stageHighlightOf(state);
    if (light === null) return undefined;
    return isLit(light) ? 'lit' : 'faded';
  });

/** Calls `draw` with the virtual time on every frame, and after each render with a null frame number. */
export const useDrawEachFrame = (draw: (micros: number, frame: number | null) => void): void => {
  const session = useContextSession();
  const latest = useRef(draw);
  useLayoutEffect(() => {
    latest.current = draw;
    draw(session.shownMicros(), null);
  });
  useEffect(() => session.onFrame((micros, frame) => latest.current(micros, frame)), [session]);
};

import { useCallback, useEffect, useMemo, useState } from 'react';
import type { VariableReader } from '../../narration/variables.ts';
import { createStepChooser, type StepChooser } from '../../session/follow/choose-step.ts';
import {
  keepStepOnScreen,
  MIN_STEP_DISPLAY_MILLIS,
  type StepOnScreen,
} from '../../session/follow/hold-step.ts';
import { findEarlierNotableStep } from '../../session/inspector/distant-step.ts';
import { MAX_EVENTS_SEARCHED_BACK } from '../../session/inspector/find-step.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { useAsync } from './use-async.ts';

/**
 * Asynchronously searches older events for a step to show, if the run is paused and its recent events have none.
 * Searching that far back would be too slow during a render.
 */
const useDistantStep = (
  run: Run | null,
  chooser: StepChooser | null,
  isPaused: boolean,
): EventRecord | null => {
  const isNeeded = run && isPaused && chooser?.isIdle();
  const end = isNeeded ? Math.max(0, run.eventCount - MAX_EVENTS_SEARCHED_BACK) : 0;
  const revision = run?.records.revision ?? 0;
  const find = useCallback(
    async (signal: AbortSignal) =>
      run && chooser && findEarlierNotableStep(run, chooser.isShown, { end, revision }, signal),
    [chooser, end, revision, run],
  );
  return useAsync(find).value ?? null;
};

/**
 * Returns the step to show for a node, or for the whole cluster if `node` is null. During playback, each step stays
 * long enough to be read. Returns null if `run` or `reader` is null.
 */
export const useShownStep = (
  run: Run | null,
  reader: VariableReader | null,
  node: NodeId | null,
): EventRecord | null => {
  const { playback } = useContextSession();
  const mode = useSession((state) => state.mode);
  const hasAside = useSession(({ aside }) => aside !== null);
  const chooser = useMemo(
    () => run && reader && createStepChooser(run, reader, node),
    [run, reader, node],
  );
  const distant = useDistantStep(run, chooser, mode === 'paused');
  const [before, setHeld] = useState<StepOnScreen | null>(null);
  const held =
    run &&
    chooser &&
    keepStepOnScreen(run, chooser, before, {
      distant,
      hasAside,
      isGliding: playback.isDriven(),
      isOfNode: node !== null,
      isPlaying: mode === 'playing',
    });
  if (held !== before) setHeld(held);
  useEffect(() => {
    if (held === null || held.isRead) return undefined;
    const timer = setTimeout(() => setHeld({ ...held, isRead: true }), MIN_STEP_DISPLAY_MILLIS);
    return () => clearTimeout(timer);
  }, [held]);
  return held?.record ?? null;
};

import { useEffect, useReducer, useRef } from 'react';
import { readClock } from '../../runtime/clock.ts';
import { indexVisibleEventsFirst, visibleHistoryOf } from '../../session/history/recent-history.ts';
import type { RunHistory } from '../../session/history/run-history.ts';
import { type EventObserver, eventDispatcherOf } from '../../session/history/run-reader.ts';
import { type IntervalSummaries, intervalSummariesOf } from '../../session/history/summaries.ts';
import { readWithinBudget } from '../../session/playback/advance.ts';
import { useContextSession } from '../../session/store.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The interval between re-renders while a reader of the run's events is catching up. */
const MILLIS_BETWEEN_RENDERS = 90;

/**
 * Feeds a run's events to a reader in time slices, and re-renders until it has caught up. `takeIn`
 * reads up to a given number of events; both it and this hook return whether all are read. Reading
 * during render is safe because readers only cache the run's records.
 */
export const useIncrementalEventRead = (
  takeIn: (mostEvents: number) => boolean,
  budgetMillis?: number,
): boolean => {
  const { store } = useContextSession();
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const latest = useRef(takeIn);
  latest.current = takeIn;
  const isComplete =
    store.getState().pendingSeek === null ? readWithinBudget(takeIn, budgetMillis) : takeIn(0);
  useEffect(() => {
    if (isComplete) return;
    const renderedAt = readClock();
    // Reading continues in animation frames. A hidden page gets none, so the work pauses there.
    let frame = 0;
    const goOn = () => {
      const isSimulating = store.getState().pendingSeek !== null;
      const knowsAll = !isSimulating && readWithinBudget(latest.current, budgetMillis);
      const isDue = !isSimulating && readClock() >= renderedAt + MILLIS_BETWEEN_RENDERS;
      if (knowsAll || isDue) renderAgain();
      else frame = requestAnimationFrame(goOn);
    };
    frame = requestAnimationFrame(goOn);
    return () => cancelAnimationFrame(frame);
  });
  return isComplete;
};

/** Keeps the run's indexes up to date. Returns whether they cover all known events. */
export const useRunIndexes = (run: Run): boolean =>
  useIncrementalEventRead((most) => indexVisibleEventsFirst(run, most));

/**
 * Returns the run's history from `fromMicros` on. After a long seek the history lags briefly, and the component
 * re-renders until it has caught up.
 */
export const useVisibleHistory = (run: Run, fromMicros?: Micros): RunHistory => {
  useRunIndexes(run);
  return visibleHistoryOf(run, fromMicros);
};

/** Returns the run's interval summaries and keeps them up to date. */
export const useIntervalSummaries = (run: Run): IntervalSummaries => {
  const summaries = intervalSummariesOf(run);
  useIncrementalEventRead((maxEvents) => summaries.update(maxEvents));
  return summaries;
};

/**
 * Returns an observer of the events from `fromEvent` to the current one, or null while it catches up.
 * `begin` must be a stable function.
 */
export const useCaughtUpObserver = <Kind extends EventObserver>(
  run: Run,
  begin: (scenario: Scenario) => Kind,
  fromEvent = 0,
): Kind | null => {
  let observer: Kind | null = null;
  useIncrementalEventRead((most) => {
    observer = eventDispatcherOf(run).observe(begin, fromEvent, most);
    return observer !== null;
  });
  return observer;
};

import { hiddenSetupCutsOf } from '../../narration/cluster.ts';
import type { Run } from '../../sim/run/run.ts';
import { sceneryOf } from '../../sim/scenario/link-condition.ts';
import { readWithinBudget } from '../playback/advance.ts';
import { RunHistory, runHistoryOf } from './run-history.ts';
import { eventDispatcherOf } from './run-reader.ts';
import { type IntervalSummary, intervalSummariesOf } from './summaries.ts';

/** A recent history starts at least this many events before the one shown. */
const RECENT_EVENTS = 2_000;
/** The full history is used unless it is more than this many events behind. */
export const MAX_LAG_EVENTS = 10_000;

interface Recent {
  readonly start: IntervalSummary;
  readonly revision: number;
  readonly history: RunHistory;
}

const cache = new WeakMap<Run, Recent>();

const isUsable = ({ start, revision, history }: Recent, { eventCount, records }: Run): boolean =>
  revision === records.revision &&
  start.eventCount < eventCount &&
  eventCount - history.eventCount <= MAX_LAG_EVENTS;

/**
 * Returns a partial history that covers the last few checkpoint intervals, or null if the full history is recent enough
 * to use.
 */
const recentOf = (run: Run): Recent | null => {
  const lag = run.eventCount - runHistoryOf(run).eventCount;
  const cached = cache.get(run);
  if (lag > 0 && cached !== undefined && isUsable(cached, run)) return cached;
  cache.delete(run);
  if (lag <= MAX_LAG_EVENTS || eventDispatcherOf(run).isSuspended) return null;
  const summaries = intervalSummariesOf(run);
  summaries.update(0);
  const start = summaries.before(run.eventCount - RECENT_EVENTS);
  const history = new RunHistory(
    run.protocol,
    run.scenario.clients,
    hiddenSetupCutsOf(run.scenario),
    sceneryOf(run.scenario),
  );
  history.startAt(start);
  const recent = { start, revision: run.records.revision, history };
  if (!isUsable(recent, run)) return null;
  cache.set(run, recent);
  return recent;
};

/**
 * Returns the history to draw from `fromMicros` on. After a long seek, the full history takes a while to catch up.
 * Until then, this returns a partial history that starts at a recent checkpoint, provided that it covers `fromMicros`.
 */
export const visibleHistoryOf = (run: Run, fromMicros = run.nowMicros): RunHistory => {
  const recent = recentOf(run);
  return recent !== null && fromMicros >= recent.start.atMicros
    ? recent.history
    : runHistoryOf(run);
};

/** Reads up to `maxEvents` events, those on screen first. Returns whether the whole run has been read. */
export const indexVisibleEventsFirst = (run: Run, maxEvents: number): boolean => {
  const history = recentOf(run)?.history;
  if (history === undefined || history.eventCount >= run.eventCount)
    return eventDispatcherOf(run).read(maxEvents);
  const { eventCount } = history;
  for (const record of run.records.between(eventCount, eventCount + maxEvents))
    history.take(record);
  return false;
};

/** Reads for one frame's budget, unless a seek is in progress. Returns whether the whole run has been read. */
export const indexEventsWithinFrame = (run: Run): boolean =>
  eventDispatcherOf(run).isSuspended
    ? eventDispatcherOf(run).read(0)
    : readWithinBudget((maxEvents) => indexVisibleEventsFirst(run, maxEvents));

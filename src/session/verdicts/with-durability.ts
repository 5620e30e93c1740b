import { DurabilityIndex } from '../../check/durability/durability-index.ts';
import type { DurabilityWatch } from '../../check/durability/durability-watch.ts';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import type { Run } from '../../sim/run/run.ts';
import { type EventIndexContext, eventDispatcherOf } from '../history/run-reader.ts';
import type { HistoryCheckReply } from './messages.ts';

/** A run up to this length has all its records cached, so reading them is cheap. */
const SHORT_RUN_EVENTS = 10_000;
/** The number of events read at a time, so that catching up after a seek does not block the page. */
const EVENTS_AT_ONCE = { short: 4_000, long: 500 } as const;

const createIndex = ({ protocol, scenario }: EventIndexContext): DurabilityIndex =>
  new DurabilityIndex(protocol, scenario);

/**
 * Creates a function that returns the run's `DurabilityWatch`, which tracks lost writes, at the current event. The
 * function returns null while the watch is still catching up with the run.
 */
export const createDurabilityReader = (run: Run): (() => DurabilityWatch | null) => {
  const reader = eventDispatcherOf(run);
  const index = reader.eventIndex(createIndex);
  return () => {
    if (reader.isSuspended) return null;
    const maxEvents = EVENTS_AT_ONCE[run.records.length > SHORT_RUN_EVENTS ? 'long' : 'short'];
    // Reading zero events still makes the index discard any events that a change in the past has removed.
    reader.read(0);
    if (index.eventCount < run.eventCount) reader.read(maxEvents);
    return index.watchAt(run.eventCount, run.records, maxEvents);
  };
};

/**
 * Replaces the worker's verdict on `no-lost-writes`, because the worker sees only the client history and not the
 * servers. If `watch` is null, that verdict is left out. If `watch` is omitted, the run is replayed to compute it.
 */
export const withDurabilityVerdict = (
  run: Run,
  judged: HistoryCheckReply,
  watch?: DurabilityWatch | null,
): HistoryCheckReply => {
  const criterion = 'no-lost-writes';
  const others = judged.verdicts.filter((each) => each.criterion !== criterion);
  if (watch === null) return { ...judged, verdicts: others, lostWrites: 0 };
  const { count, ids, verdict } = lostWritesOf(run, watch);
  return {
    ...judged,
    verdicts: [...others, { criterion, ...verdict }],
    lostWrites: count,
    lostRequests: ids,
  };
};

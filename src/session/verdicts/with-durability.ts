import { DurabilityWatch } from '../../check/durability/durability-watch.ts';
import { lostWritesOf } from '../../check/run-lost-writes.ts';
import type { Run } from '../../sim/run.ts';
import { readerOf } from '../history/run-reader.ts';
import type { Judged } from './messages.ts';

/** The number of events read at a time, so that catching up after a seek does not block the page. */
const EVENTS_AT_ONCE = 4_000;

/** Creates a function that returns the run's durability watch, or null while that is catching up. */
export const durabilityReader = (run: Run): (() => DurabilityWatch | null) => {
  const begin = () => new DurabilityWatch(run.protocol);
  return () => (readerOf(run).isSuspended ? null : readerOf(run).observe(begin, 0, EVENTS_AT_ONCE));
};

/**
 * Replaces the worker's verdict on `no-lost-writes`, because the worker sees only the client history and not
 * the servers. With a null `watch` the verdict is left out; without one the run is replayed.
 */
export const withDurability = (
  run: Run,
  judged: Judged,
  watch?: DurabilityWatch | null,
): Judged => {
  const criterion = 'no-lost-writes';
  const others = judged.verdicts.filter((each) => each.criterion !== criterion);
  if (watch === null) return { ...judged, verdicts: others, lostWrites: 0 };
  const { count, verdict } = lostWritesOf(run, watch);
  return { ...judged, verdicts: [...others, { criterion, ...verdict }], lostWrites: count };
};

/**
 * After a long seek, a run's outcome log begins in mid-run. This file builds an older log with the actions, elections
 * and commits before that point.
 */
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { createEmptyOutcomeLogAt } from '../outcomes/log-from.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';
import { findUsableOutcomeLog, MAX_EVENTS_READ_BACK } from '../outcomes/run-outcomes.ts';
import { requestEventsRetainedBefore } from './retained-events.ts';
import type { InterruptibleTask } from './task.ts';

/** An older log, and the records that it has yet to read, in reverse order. */
interface Reading {
  readonly older: OutcomeLog;
  readonly unread: EventRecord[];
}

const cache = new WeakMap<OutcomeLog, Reading>();

function* beginReading(run: Run, log: OutcomeLog): InterruptibleTask<Reading> {
  const retained = yield* requestEventsRetainedBefore(run, log.fromEvent, run.eventCount);
  const records = retained.map(({ record }) => record);
  // The history lists only actions and elections, so the replicas need not be compared.
  const older = createEmptyOutcomeLogAt(run, records, run.world, null);
  return { older, unread: records.toReversed() };
}

/**
 * Returns an outcome log of the retained events before `log`, or null if `log` starts at the run's beginning. If an
 * earlier call was abandoned, this one resumes its work.
 */
export function* readOlderOutcomeLog(
  run: Run,
  log: OutcomeLog,
): InterruptibleTask<OutcomeLog | null> {
  if (log.fromEvent === 0) return null;
  const reading = cache.get(log) ?? (yield* beginReading(run, log));
  cache.set(log, reading);
  for (let record = reading.unread.pop(); record; record = reading.unread.pop()) {
    reading.older.take(record);
    yield;
  }
  return reading.older;
}

/** Whether the moment shown needs an older log that has not been read. */
export const needsOlderOutcomeLog = (run: Run): boolean => {
  const log = findUsableOutcomeLog(run)?.log;
  return log
    ? log.fromEvent > 0 && cache.get(log)?.unread.length !== 0
    : run.eventCount > MAX_EVENTS_READ_BACK;
};

/** After a long seek, a run's log begins in mid-run. An older log has the actions, elections and commits before that. */
import type { Run } from '../../sim/run/run.ts';
import { logBefore } from '../outcomes/log-from.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';
import { findUsableLog, MOST_EVENTS_READ } from '../outcomes/run-outcomes.ts';
import { retainedBefore } from './retained-events.ts';
import type { Task } from './task.ts';

const cache = new WeakMap<OutcomeLog, OutcomeLog>();

/** Returns the log of the retained events before `log`, or null if that starts at the beginning. */
export function* readOlderLog(run: Run, log: OutcomeLog): Task<OutcomeLog | null> {
  if (log.fromEvent === 0) return null;
  const known = cache.get(log);
  if (known) return known;
  const retained = yield* retainedBefore(run, log.fromEvent, run.eventCount);
  const records = retained.map(({ record }) => record);
  // Whether the replicas agreed after each old write is not in the history.
  const older = logBefore(run, records, run.world, Number.POSITIVE_INFINITY);
  for (const record of records) {
    older.take(record);
    yield;
  }
  cache.set(log, older);
  return older;
}

/** Whether the moment shown needs an older log that has not been read. */
export const lacksOlderLog = (run: Run): boolean => {
  const log = findUsableLog(run)?.log;
  return log ? log.fromEvent > 0 && !cache.has(log) : run.eventCount > MOST_EVENTS_READ;
};

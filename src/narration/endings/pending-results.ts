/**
 * Spreads the computation of results over several frames. After opening a link, a far seek or an undo, a long run has
 * more results to compute than fit in one frame.
 */
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { needsOlderOutcomeLog, readOlderOutcomeLog } from '../lookahead/older-log.ts';
import type { InterruptibleTask } from '../lookahead/task.ts';
import { outcomeLogOf } from '../outcomes/run-outcomes.ts';
import {
  countEventsWithRecordedResults,
  recordResultChanges,
  requestResultsOf,
} from './result-history.ts';

/**
 * Up to this many unprocessed actions and requests are processed synchronously, so that rows do not flicker in ordinary
 * use.
 */
const MAX_UNREAD = 24;

interface Backlog {
  readonly eventCount: number;
  readonly revision: number;
  steps: InterruptibleTask<void> | null;
}

const backlogs = new WeakMap<Run, Backlog>();

const isFarBehind = (run: Run): boolean => {
  const fromEvent = needsOlderOutcomeLog(run) ? 0 : countEventsWithRecordedResults(run);
  const isUnread = (event: number): boolean => event >= fromEvent && event < run.eventCount;
  const actions = run.interventions.filter(({ index }) => isUnread(index));
  // Without an unprocessed action there is little to do, because background requests are tracked only near an action.
  if (actions.length === 0) return false;
  const requests = run.operations.filter(({ invokedByEvent }) => isUnread(invokedByEvent));
  return actions.length + requests.length > MAX_UNREAD;
};

function* catchUp(run: Run, phases: Phases<never>, backlog: Backlog): InterruptibleTask<void> {
  try {
    yield* recordResultChanges(run, phases, backlog.eventCount);
    yield* readOlderOutcomeLog(run, outcomeLogOf(run));
    yield;
    requestResultsOf(run, phases);
  } finally {
    backlog.steps = null;
  }
}

/** Returns a task that finishes computing the results at the moment shown, or null if they can be read at once. */
export const pendingResultsTaskOf = (
  run: Run,
  phases: Phases<never>,
): InterruptibleTask<void> | null => {
  const { eventCount } = run;
  const { revision } = run.records;
  const known = backlogs.get(run);
  if (known?.eventCount === eventCount && known.revision === revision) return known.steps;
  const backlog: Backlog = { eventCount, revision, steps: null };
  if (isFarBehind(run)) backlog.steps = catchUp(run, phases, backlog);
  backlogs.set(run, backlog);
  return backlog.steps;
};

import { isFreePlay } from '../../protocols/free-play.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { createLostWritesFinderForRun, indexEventsForDurability } from '../lookahead/durability.ts';
import {
  MAX_PAST_EVENTS,
  requestEventsRetainedSoFar,
  retainRequestEvents,
} from '../lookahead/retained-events.ts';
import { type InterruptibleTask, runToCompletion } from '../lookahead/task.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { hasWorkload } from '../outcomes/run-outcomes.ts';
import {
  backdateResultChange,
  canResultStillChange,
  type DetectedResultChange,
  hasResultChanged,
  type RequestResultChange,
  ResultChangeLog,
  withEarlierResultFacts,
} from './change-log.ts';
import { currentClusterView } from './current-view.ts';
import { narrationPhasesFor } from './factual-phases.ts';
import { requestFatesOf } from './fates.ts';
import { type InheritedResultChanges, selectInheritedResultChanges } from './inherited-changes.ts';
import { MAX_REJUDGED_REQUESTS } from './request-sample.ts';
import { settledRequestFatesOf } from './settled-fates.ts';

/** A request's present fate (what has become of it), and the changes that led to that fate, oldest first. */
export interface RequestResultHistory {
  readonly fate: RequestFateClaim;
  readonly changes: readonly RequestResultChange[];
}

const logs = new WeakMap<Run, ResultChangeLog>();
const inheritances = new WeakMap<Run, InheritedResultChanges>();

/**
 * Lets `run` reuse the changes of results that were found in `before`, another run of the same protocol, up to the
 * point where the two runs differ.
 */
export const inheritResultChanges = (run: Run, before: Run): void => {
  const [log, older] = [logs.get(before), inheritances.get(before)];
  const hasOwn = log?.events === requestEventsRetainedSoFar(before) && log.eventCount > 0;
  const inheritance = hasOwn
    ? { scenario: before.scenario, changes: [...log.found], beforeMicros: log.nowMicros }
    : older;
  // A run with a workload inherits nothing, because which of its requests are tracked depends on the later actions.
  if (inheritance && run.protocol === before.protocol && !hasWorkload(run))
    inheritances.set(run, inheritance);
};

/**
 * Records the changes of results in the first `eventCount` events, incrementally. Returns them by request, including
 * any later changes that are already known.
 */
export function* recordResultChanges(
  run: Run,
  phases: Phases<never>,
  eventCount: number,
): InterruptibleTask<ReadonlyMap<OperationId, readonly DetectedResultChange[]>> {
  yield* indexEventsForDurability(run, eventCount);
  const events = yield* retainRequestEvents(run, eventCount);
  const [known, inheritance] = [logs.get(run), inheritances.get(run)];
  const log =
    known?.events === events && known.phases === phases
      ? known
      : new ResultChangeLog(
          run,
          phases,
          events,
          inheritance && selectInheritedResultChanges(run, inheritance),
        );
  logs.set(run, log);
  const last = run.operations.findLastIndex(({ invokedByEvent }) => invokedByEvent < eventCount);
  const recentEvent = run.operations[last + 1 - MAX_REJUDGED_REQUESTS]?.invokedByEvent ?? 0;
  while (log.advance(eventCount, recentEvent)) yield;
  log.eventCount = Math.max(log.eventCount, eventCount);
  return log.changes;
}

/** Returns the number of events that `recordResultChanges` has already processed. */
export const countEventsWithRecordedResults = (run: Run): number => {
  const log = logs.get(run);
  return log?.events === requestEventsRetainedSoFar(run) ? log.eventCount : 0;
};

const computeResults = (
  run: Run,
  phases: Phases<never>,
): ReadonlyMap<OperationId, RequestResultHistory> => {
  const { eventCount, operations, protocol, scenario } = run;
  const found = runToCompletion(recordResultChanges(run, phases, eventCount));
  const recorded = new Map(
    operations.flatMap(({ id, invokedByEvent }) => {
      const changes = found.get(id)?.filter(({ foundAtEvent }) => foundAtEvent < eventCount) ?? [];
      const isRecent = isFreePlay(scenario) && invokedByEvent >= eventCount - MAX_PAST_EVENTS;
      return changes.length > 0 || isRecent ? [[id, changes] as const] : [];
    }),
  );
  const cluster = currentClusterView(run, new Set(recorded.keys()), {
    judgeDurability: createLostWritesFinderForRun(run),
  });
  if (cluster === null) return new Map();
  const judged = cluster.requests.filter(({ id, outcome }, index, all) => {
    const last = recorded.get(id)?.at(-1);
    return (
      index >= all.length - MAX_REJUDGED_REQUESTS ||
      (last ? canResultStillChange(last.fate) : outcome !== 'ok')
    );
  });
  const fates = new Map(
    requestFatesOf(
      protocol,
      narrationPhasesFor(run, phases),
      cluster,
      judged,
      settledRequestFatesOf(run, cluster),
    ).map((fate) => [fate.request.id, fate]),
  );
  const results = new Map<OperationId, RequestResultHistory>();
  for (const [id, changes] of recorded) {
    const [fresh, last] = [fates.get(id), changes.at(-1)];
    const fate = fresh
      ? withEarlierResultFacts(fresh, last?.fate, judged.length === cluster.requests.length)
      : last?.fate;
    if (fate === undefined) continue;
    const late = hasResultChanged(fate, last?.fate)
      ? [backdateResultChange(run, eventCount, fate, last)]
      : [];
    results.set(id, { fate, changes: [...changes, ...late] });
  }
  return results;
};

const latest = new WeakMap<
  Run,
  { readonly key: readonly unknown[]; readonly results: ReturnType<typeof computeResults> }
>();

/**
 * Returns the result of each request at the moment shown, oldest first. It covers every request of the user or the
 * script, and free play's background requests if they are recent or near an action. Other requests are not tracked.
 */
export const requestResultsOf = (
  run: Run,
  phases: Phases<never>,
): ReadonlyMap<OperationId, RequestResultHistory> => {
  const key = [phases, run.eventCount, run.nowMicros, run.records.revision];
  const known = latest.get(run);
  if (known?.key.every((part, index) => part === key[index])) return known.results;
  const results = computeResults(run, phases);
  latest.set(run, { key, results });
  return results;
};

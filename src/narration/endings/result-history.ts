import { isFreePlay } from '../../protocols/free-play.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { createRunJudge, indexDurability } from '../lookahead/durability.ts';
import { MAX_PAST_EVENTS, retainEvents, retainedSoFar } from '../lookahead/retained-events.ts';
import { complete, type InterruptibleTask } from '../lookahead/task.ts';
import type { FateClaim } from '../model/claim.ts';
import { hasWorkload } from '../outcomes/run-outcomes.ts';
import {
  backdate,
  ChangeLog,
  differs,
  type FoundChange,
  isUnsettled,
  type ResultChange,
  withMemory,
} from './change-log.ts';
import { currentView } from './current-view.ts';
import { phasesFor } from './factual-phases.ts';
import { fatesOf } from './fates.ts';
import { type Inheritance, selectInherited } from './inherited-changes.ts';
import { MAX_RECENT } from './request-sample.ts';
import { settledFatesOf } from './settled-fates.ts';

/** A request's present fate (what has become of it), and the changes that led to that fate, oldest first. */
export interface ResultHistory {
  readonly fate: FateClaim;
  readonly changes: readonly ResultChange[];
}

const logs = new WeakMap<Run, ChangeLog>();
const inheritances = new WeakMap<Run, Inheritance>();

/**
 * Lets `run` reuse the changes of results that were found in `before`, another run of the same protocol, up to the
 * point where the two runs differ.
 */
export const inheritResults = (run: Run, before: Run): void => {
  const [log, older] = [logs.get(before), inheritances.get(before)];
  const hasOwn = log?.events === retainedSoFar(before) && log.eventCount > 0;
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
export function* followResults(
  run: Run,
  phases: Phases<never>,
  eventCount: number,
): InterruptibleTask<ReadonlyMap<OperationId, readonly FoundChange[]>> {
  yield* indexDurability(run, eventCount);
  const events = yield* retainEvents(run, eventCount);
  const [known, inheritance] = [logs.get(run), inheritances.get(run)];
  const log =
    known?.events === events && known.phases === phases
      ? known
      : new ChangeLog(run, phases, events, inheritance && selectInherited(run, inheritance));
  logs.set(run, log);
  const last = run.operations.findLastIndex(({ invokedByEvent }) => invokedByEvent < eventCount);
  const recentEvent = run.operations[last + 1 - MAX_RECENT]?.invokedByEvent ?? 0;
  while (log.advance(eventCount, recentEvent)) yield;
  log.eventCount = Math.max(log.eventCount, eventCount);
  return log.changes;
}

/** Returns the number of events that `followResults` has already processed. */
export const countFollowedEvents = (run: Run): number => {
  const log = logs.get(run);
  return log?.events === retainedSoFar(run) ? log.eventCount : 0;
};

const computeResults = (
  run: Run,
  phases: Phases<never>,
): ReadonlyMap<OperationId, ResultHistory> => {
  const { eventCount, operations, protocol, scenario } = run;
  const found = complete(followResults(run, phases, eventCount));
  const recorded = new Map(
    operations.flatMap(({ id, invokedByEvent }) => {
      const changes = found.get(id)?.filter(({ foundAtEvent }) => foundAtEvent < eventCount) ?? [];
      const isRecent = isFreePlay(scenario) && invokedByEvent >= eventCount - MAX_PAST_EVENTS;
      return changes.length > 0 || isRecent ? [[id, changes] as const] : [];
    }),
  );
  const cluster = currentView(run, new Set(recorded.keys()), {
    judgeDurability: createRunJudge(run),
  });
  if (cluster === null) return new Map();
  const judged = cluster.requests.filter(({ id, outcome }, index, all) => {
    const last = recorded.get(id)?.at(-1);
    return index >= all.length - MAX_RECENT || (last ? isUnsettled(last.fate) : outcome !== 'ok');
  });
  const fates = new Map(
    fatesOf(protocol, phasesFor(run, phases), cluster, judged, settledFatesOf(run, cluster)).map(
      (fate) => [fate.request.id, fate],
    ),
  );
  const results = new Map<OperationId, ResultHistory>();
  for (const [id, changes] of recorded) {
    const [fresh, last] = [fates.get(id), changes.at(-1)];
    const fate = fresh
      ? withMemory(fresh, last?.fate, judged.length === cluster.requests.length)
      : last?.fate;
    if (fate === undefined) continue;
    const late = differs(fate, last?.fate) ? [backdate(run, eventCount, fate, last)] : [];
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
export const resultsOf = (
  run: Run,
  phases: Phases<never>,
): ReadonlyMap<OperationId, ResultHistory> => {
  const key = [phases, run.eventCount, run.nowMicros, run.records.revision];
  const known = latest.get(run);
  if (known?.key.every((part, index) => part === key[index])) return known.results;
  const results = computeResults(run, phases);
  latest.set(run, { key, results });
  return results;
};

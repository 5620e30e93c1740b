import { memoize } from 'es-toolkit/function';
import { lazy } from '../../kit/protocol/lazy.ts';
import { isRead, type OperationRecord } from '../../sim/clients/operation.ts';
import { OperationsLog, operationsAfter } from '../../sim/clients/operations-log.ts';
import { isServerId, type OperationId } from '../../sim/data/identifiers.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { eventsPerSlice, type Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { World } from '../../sim/world/world.ts';
import { createEmptyOutcomeLogAt, outcomeLogFromRecords } from '../outcomes/log-from.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';
import { timeoutScaleOf } from '../setup/timeouts.ts';
import {
  createLostWritesFinderForLookahead,
  type DurabilityCheckedCluster,
  indexEventsForDurability,
  type LostWritesFinder,
} from './durability.ts';
import {
  notesBetween,
  notesOfEvent,
  notesWithIds,
  type RecordedNote,
  withoutErasedNotes,
} from './notes.ts';
import {
  MAX_PAST_EVENTS,
  nonWorkloadOperationsIn,
  requestEventsRetainedBefore,
} from './retained-events.ts';
import { worldWithoutUnsavedSteps } from './saved-world.ts';
import type { InterruptibleTask } from './task.ts';

/** The most events that are simulated after an action. More would block the page. */
const MAX_FUTURE_EVENTS = 15_000;
const EVENTS_PER_STEP = 16;
/**
 * The replicas are compared only after this many of the latest writes. A lookahead reports only what follows the
 * action, so it need not watch older writes spread again.
 */
const COMPARED_WRITES = 10;

/** A lookahead: a copy of a run, simulated from an action up to a time limit (the horizon) without any later action. */
export interface Lookahead {
  /** The copy's world, rewound to just after the action. */
  readonly world: World;
  readonly fromEvent: number;
  readonly fromMicros: Micros;
  readonly untilMicros: Micros;
  /** The error that stopped the simulation at `untilMicros`, if any. */
  readonly halt?: string | undefined;
  /**
   * The time of the run's first action after time zero, and in `firstActionEvent` its event index. Both are 0 if there
   * is none.
   */
  readonly firstActedAtMicros: Micros;
  readonly firstActionEvent: number;
  /** The events after the action. */
  readonly records: readonly EventRecord[];
  /**
   * Returns the recorded events before an index. Like `notes`, `requests` and `log`, it also covers the recent past
   * before the action.
   */
  readonly eventsBefore: (eventCount: number) => Iterable<EventRecord>;
  readonly notes: readonly RecordedNote[];
  readonly requests: readonly OperationRecord[];
  readonly log: OutcomeLog;
  /** Every client's operations since the start of the run. */
  readonly history: readonly OperationRecord[];
  /** The IDs of the requests that some server has received and not merely redirected. */
  readonly accepted: ReadonlySet<OperationId>;
  readonly judgeDurability?: LostWritesFinder;
}

/**
 * Simulates until `goalMicros`, the limit on events or an error, whichever comes first. Returns the last time whose
 * events have all been simulated.
 */
function* simulate(
  world: World,
  goalMicros: Micros,
  eventsPerStep: number,
): InterruptibleTask<Pick<Lookahead, 'halt' | 'untilMicros'>> {
  const limit = world.eventCount + MAX_FUTURE_EVENTS;
  try {
    while (world.eventCount < limit) {
      if (!world.step(goalMicros)) return { untilMicros: goalMicros };
      if (world.eventCount % eventsPerStep === 0) yield;
    }
  } catch (error) {
    // The error only ends the lookahead. The run itself reports it if the user plays that far.
    if (!(error instanceof ScenarioError)) throw error;
    return { untilMicros: world.nowMicros - 1, halt: error.what };
  }
  return { untilMicros: world.nowMicros - 1 };
}

/** Returns the horizon: the length of virtual time after an action in which to look for its consequences. */
export const lookaheadHorizonOf = (
  { horizonMicros = seconds(12) }: Phases<never>,
  { protocol, scenario }: Run,
): Micros => horizonMicros * timeoutScaleOf(protocol, scenario);

const acceptsRequest = (record: EventRecord): boolean =>
  record.kind === 'deliver' &&
  record.message.message.type === 'request' &&
  (record.effects.some(({ kind }) => kind === 'send') ||
    !record.effects.some(
      (effect) => effect.kind === 'reply' && effect.outcome.kind === 'redirect',
    ));

const pasts = new WeakMap<Run, { revision: number; records: readonly EventRecord[] }>();

/**
 * Returns the records of the recent events before `fromEvent`, reusing those from the previous call. A long run keeps
 * few records, so each action would otherwise simulate the recent past again.
 */
function* pastOf(run: Run, fromEvent: number): InterruptibleTask<readonly EventRecord[]> {
  const first = Math.max(0, fromEvent - MAX_PAST_EVENTS);
  const { revision } = run.records;
  const last = pasts.get(run);
  const end = last ? Math.min(fromEvent, run.records.keptSince(last.revision)) : 0;
  const offset = last?.records[0]?.index ?? 0;
  const records: EventRecord[] = [];
  for (let index = first; index < fromEvent; index++) {
    const known = index >= offset && index < end ? last?.records[index - offset] : undefined;
    const record = known ?? run.records.at(index);
    if (record === undefined) break;
    records.push(record);
    if (known === undefined && index % EVENTS_PER_STEP === 0) yield;
  }
  pasts.set(run, { revision, records });
  return records;
}

function* takeAll(log: OutcomeLog, records: readonly EventRecord[]): InterruptibleTask<void> {
  for (const record of records) {
    log.take(record);
    if (record.index % EVENTS_PER_STEP === 0) yield;
  }
}

/**
 * Simulates `world`, a fork of the run, to the horizon and leaves it there. This is a cheaper lookahead than
 * `lookaheadOf`, enough for judging the final state: its outcome log is empty, and its requests include background
 * traffic.
 */
export function* simulateToHorizon(
  run: Run,
  world: World,
  horizonMicros: Micros,
): InterruptibleTask<Lookahead> {
  const { eventCount: fromEvent, nowMicros: fromMicros } = world;
  const past = yield* pastOf(run, fromEvent);
  const records: EventRecord[] = [];
  world.prolong(Math.max(run.scenario.untilMicros, fromMicros + horizonMicros));
  world.recordTo((record) => records.push(record));
  const { halt, untilMicros } = yield* simulate(
    world,
    fromMicros + horizonMicros,
    eventsPerSlice(run.protocol, EVENTS_PER_STEP),
  );
  world.recordTo(null);
  world.moveTo(untilMicros);
  const older = yield* requestEventsRetainedBefore(run, fromEvent - past.length, fromEvent);
  const all = [...older.map(({ record }) => record), ...past, ...records];
  const operations = new OperationsLog(run.protocol);
  for (const record of all) operations.observe(record);
  const observed = new Map(operations.records.map((each) => [each.id, each]));
  const history = [
    ...operationsAfter(run.operations, fromEvent).map(
      (each) => (each.outcome === 'open' && observed.get(each.id)) || each,
    ),
    ...operations.records.filter(({ invokedByEvent }) => invokedByEvent >= fromEvent),
  ];
  const first = run.interventions.find(({ atMicros, index }) => atMicros > 0 && index < fromEvent);
  return {
    world,
    fromEvent,
    fromMicros,
    untilMicros,
    halt,
    firstActedAtMicros: first?.atMicros ?? 0,
    firstActionEvent: first?.index ?? 0,
    records,
    eventsBefore: (eventCount) => all.filter(({ index }) => index < eventCount),
    notes: all.flatMap(notesOfEvent),
    requests: history.filter(({ id }) => observed.has(id)),
    history,
    log: outcomeLogFromRecords(run, [], world),
    accepted: new Set(all.filter(acceptsRequest).flatMap(({ operation }) => operation ?? [])),
  };
}

/** Returns a lookahead from the position after `fromEvent` events. The run itself does not move. */
export function* lookaheadOf(
  run: Run,
  fromEvent: number,
  horizonMicros: Micros,
): InterruptibleTask<Lookahead> {
  const world = run.fork(fromEvent);
  const past = yield* pastOf(run, fromEvent);
  const writes = run.interventions.filter(
    ({ entry: { intervention }, index }) =>
      index < fromEvent &&
      intervention.kind === 'operation' &&
      !isRead(intervention.operation.kind),
  );
  const log = createEmptyOutcomeLogAt(run, past, world, writes.at(-COMPARED_WRITES)?.index);
  yield* takeAll(log, past);
  const checkpoint = world.checkpoint();
  const horizonResult = yield* simulateToHorizon(run, world, horizonMicros);
  world.restore(checkpoint);
  yield* takeAll(log, horizonResult.records);
  log.passTime(horizonResult.untilMicros);
  const requested = nonWorkloadOperationsIn(run);
  const requests = horizonResult.requests.filter(
    ({ id, invokedByEvent }) =>
      log.requested.has(id) || (invokedByEvent < fromEvent && requested.has(id)),
  );
  yield* indexEventsForDurability(run, fromEvent);
  const judgeDurability = createLostWritesFinderForLookahead(
    run,
    fromEvent,
    horizonResult.records,
    horizonResult.history,
  );
  return { ...horizonResult, judgeDurability, log, requests };
}

/** Options that control how the requests in a view of the cluster are judged. */
export type ClusterViewOptions = Pick<Lookahead, 'judgeDurability'> &
  Pick<DurabilityCheckedCluster, 'phrases'>;

/**
 * Returns the view of a lookahead's cluster that the protocol's caption functions receive. The view is valid until the
 * lookahead's world moves.
 */
export const clusterViewOfLookahead = (
  lookahead: Pick<
    Lookahead,
    | 'eventsBefore'
    | 'firstActedAtMicros'
    | 'firstActionEvent'
    | 'fromMicros'
    | 'history'
    | 'notes'
    | 'requests'
  > &
    ClusterViewOptions & { readonly world: WorldView },
  recurring: readonly string[],
): DurabilityCheckedCluster => {
  const { firstActionEvent, fromMicros, notes, requests } = lookahead;
  const { eventCount, nodeIds } = lookahead.world;
  const nodes = nodeIds.filter(isServerId).map((id) => lookahead.world.node(id));
  const hasUnsaved = nodes.some(({ unsaved }) => unsaved);
  const world = hasUnsaved ? worldWithoutUnsavedSteps(lookahead.world) : lookahead.world;
  const servers = nodes.flatMap((last) => {
    const node = hasUnsaved ? world.node(last.id) : last;
    return node.status === 'removed' ? [] : { ...node, state: node.state.context as never };
  });
  const running = servers.filter(({ status }) => status === 'up');
  // Memoized, because the protocol asks for the same notes when it judges each request.
  const notesWith = memoize(
    (ids: readonly string[]) =>
      notesBetween(
        withoutErasedNotes(notesWithIds(notes, ids), nodes),
        firstActionEvent,
        eventCount,
      ),
    { getCacheKey: (ids) => ids.join() },
  );
  const listRequests = lazy(() => operationsAfter(requests, eventCount));
  const lostWrites = memoize(
    (asksMonitors: boolean) => lookahead.judgeDurability?.(lookahead.world, asksMonitors) ?? null,
  );
  return {
    world,
    servers,
    running,
    recurring,
    get requests() {
      return listRequests();
    },
    phrases: lookahead.phrases,
    history: lazy(() => operationsAfter(lookahead.history, eventCount)),
    events: () => lookahead.eventsBefore(eventCount),
    lostWrites: (asksMonitors = false) => lostWrites(asksMonitors),
    firstActedAtMicros: lookahead.firstActedAtMicros,
    actedAtMicros: fromMicros,
    where: (test) => running.filter(({ state }) => test(state)).map(({ id }) => id),
    reachableFrom: (from) =>
      running
        .map(({ id }) => id)
        .filter(
          (id) =>
            id === from || !(world.isHolding || world.isCut(from, id) || world.isCut(id, from)),
        ),
    notes: (...ids) => notesWith(ids),
  };
};

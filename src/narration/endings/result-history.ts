import { isFreePlay } from '../../protocols/free-play.ts';
import { isRead, type OperationRecord } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { World } from '../../sim/world/world.ts';
import { isUpdate } from '../cluster/updates.ts';
import type { RecordedNote } from '../forecast/notes.ts';
import {
  MAX_PAST_EVENTS,
  type RetainedEvent,
  requestedIn,
  retainEvents,
  retainedSoFar,
} from '../forecast/retained-events.ts';
import { complete, type Task } from '../forecast/task.ts';
import type { FateClaim } from '../model/claim.ts';
import { hasSameStatus, isDropped, judge } from '../model/result.ts';
import { currentView, viewAt } from './current-view.ts';
import { phasesFor } from './factual-phases.ts';
import { fatesOf } from './fates.ts';
import { settledFatesOf } from './settled-fates.ts';

/** The moment at which a request got a new reply, status or harm, and its fate then. */
export interface ResultChange {
  readonly event: number;
  readonly atMicros: Micros;
  readonly fate: FateClaim;
}

/** A request's present fate, and the changes that led to it, oldest first. */
export interface ResultHistory {
  readonly fate: FateClaim;
  readonly changes: readonly ResultChange[];
}

/** A change, and the event at which it was noticed. */
interface FoundChange extends ResultChange {
  readonly foundAtEvent: number;
}

/** This many of the latest requests are judged after every decisive event, and the others when there is a reason. */
const MAX_WATCHED = 6;
/** This many are judged again at the moment shown, which keeps their holders and sentences up to date. */
export const MAX_RECENT = 50;
/** A fork replays up to this many events, so a copy that is further behind is replaced. */
const MAX_STEPPED_EVENTS = 1_000;

const isFaultOrRepair = (record: EventRecord): boolean =>
  record.kind === 'intervention' && record.entry.intervention.kind !== 'operation';

/** Whether a result can change without a further fault. */
const isUnsettled = ({ result }: FateClaim): boolean => {
  const { harm, status } = judge(result);
  if (result.reply === 'open' || result.isIncomplete || status === 'will-be-lost') return true;
  return harm !== null && harm !== 'damage';
};

/** Keeps what a fresh look can no longer tell: compaction erases the evidence of a loss, and an overwrite needs both writes. */
const withMemory = (fate: FateClaim, last: FateClaim | undefined, sawAll: boolean): FateClaim => {
  if (last === undefined) return fate;
  const { result } = last;
  const isForgotten =
    last.source === 'fate' && fate.source === 'plain' && fate.result.holders === null;
  if (isForgotten && isDropped(result) && result.reply === fate.result.reply) return last;
  return !sawAll && result.isOverwritten && fate.result.effect === 'done'
    ? { ...fate, result: { ...fate.result, isOverwritten: true } }
    : fate;
};

const differs = ({ result }: FateClaim, last: FateClaim | undefined): boolean =>
  last?.result.reply !== result.reply || !hasSameStatus(last.result, result);

/** Reads a run's retained events once, and records each change of a result. */
class ChangeLog {
  readonly events: readonly RetainedEvent[];
  readonly phases: Phases<never>;
  readonly changes = new Map<OperationId, readonly FoundChange[]>();
  /** The position up to which the changes are complete. */
  eventCount = 0;
  readonly #run: Run;
  readonly #records: EventRecord[] = [];
  readonly #notes: RecordedNote[] = [];
  readonly #unsettled = new Set<OperationId>();
  #lastFault = -1;
  #fork: World | null = null;
  #script: Run['scenario']['script'] | null = null;

  constructor(run: Run, phases: Phases<never>, events: readonly RetainedEvent[]) {
    this.#run = run;
    this.phases = phases;
    this.events = events;
  }

  /** Takes the next event before a position. Returns false if there is none. */
  advance(eventCount: number): boolean {
    const { isDecisive, notes = [], record } = this.events[this.#records.length] ?? {};
    if (record === undefined || record.index >= eventCount) return false;
    const { effects, index } = record;
    const isFault = isFaultOrRepair(record);
    // Whatever has changed unnoticed is not this action's doing.
    if (isFault) this.#judge(index, index, true);
    this.#records.push(record);
    this.#notes.push(...notes);
    for (const effect of effects)
      if (effect.kind === 'invoke') this.#follow(operationIdOf(effect.request));
    if (isFault) this.#lastFault = index;
    if (!isDecisive) return true;
    const isUpheaval = isFault || notes.some(({ effect }) => effect.outcome === 'elected');
    const changed = this.#judge(index + 1, index, isUpheaval);
    // A fault that has reached one earlier request may have reached them all.
    const isShared = ({ request, result }: FateClaim): boolean =>
      request.invokedByEvent < this.#lastFault || isDropped(result);
    if (!isUpheaval && changed.some(isShared)) this.#judge(index + 1, index, true);
    return true;
  }

  #follow(id: OperationId): void {
    if (!isFreePlay(this.#run.scenario) && !requestedIn(this.#run).has(id)) return;
    this.changes.set(id, []);
    this.#unsettled.add(id);
  }

  #worldAt(eventCount: number): WorldView {
    const run = this.#run;
    if (eventCount === run.eventCount && run.nowMicros === run.events.atMicrosOf(eventCount - 1))
      return run.world;
    const fork =
      this.#fork &&
      this.#script === run.scenario.script &&
      eventCount - this.#fork.eventCount <= MAX_STEPPED_EVENTS
        ? this.#fork
        : run.fork(eventCount, { keepsScript: true });
    fork.prolong(run.scenario.untilMicros);
    while (fork.eventCount < eventCount && fork.step(run.scenario.untilMicros));
    this.#fork = fork;
    this.#script = run.scenario.script;
    return fork;
  }

  /** Returns the latest requests that are unsettled, and the latest that another request can still undo. */
  #listWatched(started: readonly OperationRecord[]): readonly OperationRecord[] {
    const unsettled = [...this.#unsettled].slice(-MAX_WATCHED);
    return started.filter(({ id, operation }, index) => {
      if (unsettled.includes(id)) return true;
      if (index < started.length - MAX_WATCHED || isRead(operation.kind)) return false;
      const { result } = this.changes.get(id)?.at(-1)?.fate ?? {};
      return !result?.isOverwritten;
    });
  }

  /** Judges the requests at a position, and returns the fates that have changed. */
  #judge(eventCount: number, foundAtEvent: number, judgesAll: boolean): readonly FateClaim[] {
    if (this.changes.size === 0) return [];
    const run = this.#run;
    const started = run.operations.filter(({ id }) => this.changes.has(id));
    const watched = judgesAll ? started : this.#listWatched(started);
    if (watched[0] === undefined) return [];
    // What becomes of an update does not depend on the notes before it.
    const fromEvent = watched.every(isUpdate) ? watched[0].invokedByEvent : 0;
    const cluster = viewAt(run, {
      world: this.#worldAt(eventCount),
      requests: started,
      notes: this.#notes.slice(
        this.#notes.findLastIndex(({ record }) => record.index < fromEvent) + 1,
      ),
      eventsBefore: () => this.#records,
    });
    const requests = operationsAfter(watched, eventCount);
    return fatesOf(run.protocol, phasesFor(run, this.phases), cluster, requests).filter((fresh) => {
      const last = this.changes.get(fresh.request.id)?.at(-1);
      const fate = withMemory(fresh, last?.fate, requests.length === cluster.requests.length);
      if (!differs(fate, last?.fate)) return false;
      const change =
        foundAtEvent < eventCount
          ? { event: foundAtEvent, atMicros: cluster.world.nowMicros, fate }
          : backdate(run, eventCount, fate, last);
      if (isUnsettled(fate)) this.#unsettled.add(fate.request.id);
      else this.#unsettled.delete(fate.request.id);
      const earlier = this.changes.get(fate.request.id) ?? [];
      this.changes.set(fate.request.id, [...earlier, { ...change, foundAtEvent }]);
      return true;
    });
  }
}

/** Dates a change that was noticed late by the last event that is known to precede it. */
const backdate = (
  { events, interventions }: Run,
  eventCount: number,
  fate: FateClaim,
  last: ResultChange | undefined,
): ResultChange => {
  const { completedByEvent, invokedByEvent } = fate.request;
  const fault = interventions.findLast((each) => each.index < eventCount && isFaultOrRepair(each));
  const event = Math.max(completedByEvent ?? invokedByEvent, last?.event ?? 0, fault?.index ?? 0);
  return { event, atMicros: events.atMicrosOf(event) ?? 0, fate };
};

const logs = new WeakMap<Run, ChangeLog>();

/** Records the changes up to a position, a little at a time. Returns them by request, with any later ones that are known. */
export function* followResults(
  run: Run,
  phases: Phases<never>,
  eventCount: number,
): Task<ReadonlyMap<OperationId, readonly FoundChange[]>> {
  const events = yield* retainEvents(run, eventCount);
  const known = logs.get(run);
  const log =
    known?.events === events && known.phases === phases
      ? known
      : new ChangeLog(run, phases, events);
  logs.set(run, log);
  while (log.advance(eventCount)) yield;
  log.eventCount = Math.max(log.eventCount, eventCount);
  return log.changes;
}

/** Returns the position up to which `followResults` has nothing left to do. */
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
  const cluster = currentView(run, new Set(recorded.keys()));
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
 * Returns the result of each request at the moment shown, oldest first. It has every request of the user or the script,
 * and free play's other traffic if that is recent or near an action. Any other request is not followed.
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

import { lazy } from '../../kit/protocol/lazy.ts';
import { isFreePlay } from '../../protocols/free-play.ts';
import { isRead, type OperationRecord, type Written } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';
import type { World } from '../../sim/world/world.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import {
  createLostWritesFinderForRun,
  type DurabilityCheckedCluster,
} from '../lookahead/durability.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import {
  nonWorkloadOperationsIn,
  type RetainedRequestEvent,
} from '../lookahead/retained-events.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { hasSameStatus, isRequestLostOrDiscarded, judgeRequestResult } from '../model/result.ts';
import { clusterViewAt } from './current-view.ts';
import { narrationPhasesFor } from './factual-phases.ts';
import { multiWordValuesOf, requestFatesOf } from './fates.ts';
import { NOT_DURABLE_FATE_KIND } from './lost-writes.ts';
import { MAX_REJUDGED_REQUESTS, SampledRequestJudge } from './request-sample.ts';

/**
 * A change in a request's result: the moment at which it got a new reply, status or harm, and its fate (what had become
 * of it) then.
 */
export interface RequestResultChange {
  readonly event: number;
  readonly atMicros: Micros;
  readonly fate: RequestFateClaim;
}

/** A change, with the index of the event at which it was noticed. */
export interface DetectedResultChange extends RequestResultChange {
  readonly foundAtEvent: number;
}

/** All the changes in the first `eventCount` events, in the order in which they were found. */
export interface KnownResultChanges {
  readonly changes: readonly DetectedResultChange[];
  readonly eventCount: number;
}

/**
 * The number of latest requests that are judged after every event that can change a result. Other requests are judged
 * only on an occasion such as a fault.
 */
const MAX_WATCHED = 6;
/**
 * At a fault, this many of the latest unsettled requests are judged individually. Older requests are represented by a
 * sample.
 */
const MAX_SINGLED_OUT = 20;
/**
 * The most events through which the cached fork is stepped forward. Creating a fork replays at most this many, so a
 * fork that is further behind is replaced.
 */
const MAX_STEPPED_EVENTS = 1_000;

const isFaultOrRepair = (record: EventRecord): boolean =>
  record.kind === 'intervention' && record.entry.intervention.kind !== 'operation';

const erasesDisk = (record: EventRecord): boolean =>
  record.kind === 'intervention' &&
  (isDestruction(record.entry.intervention) || record.entry.intervention.kind === 'wipeDisk');

const isUpheaval = ({ notes, record }: RetainedRequestEvent): boolean =>
  isFaultOrRepair(record) || notes.some(({ effect }) => effect.outcome === 'elected');

const startsRequest = ({ record }: RetainedRequestEvent): boolean =>
  record.effects.some(({ kind }) => kind === 'invoke');

/** Whether a request was acknowledged and nothing is wrong with it. */
const isRoutine = ({ result }: RequestFateClaim): boolean =>
  result.reply === 'ok' && !result.isIncomplete && judgeRequestResult(result).tone === 'good';

/** Whether a result can change without a further fault. */
export const canResultStillChange = ({ result }: RequestFateClaim): boolean => {
  const { harm, status } = judgeRequestResult(result);
  if (result.reply === 'open' || result.isIncomplete || status === 'will-be-lost') return true;
  return harm !== null && harm !== 'damage';
};

/**
 * Merges a newly judged fate with facts from the `last` one that can no longer be seen. Log compaction erases the
 * evidence of a loss, and an overwrite shows only if both writes are judged together.
 * @param sawAll whether all requests were judged together this time
 */
export const withEarlierResultFacts = (
  fate: RequestFateClaim,
  last: RequestFateClaim | undefined,
  sawAll: boolean,
): RequestFateClaim => {
  // Do not remember a loss that came from the Durability verdict. The verdict tracks losses itself, and withdraws one
  // if the write reappears.
  if (last === undefined || last.kind === NOT_DURABLE_FATE_KIND) return fate;
  const { result } = last;
  const isForgotten =
    last.source === 'fate' && fate.source === 'plain' && fate.result.holders === null;
  if (isForgotten && isRequestLostOrDiscarded(result) && result.reply === fate.result.reply)
    return last;
  return !sawAll && result.isOverwritten && fate.result.effect === 'done'
    ? { ...fate, result: { ...fate.result, isOverwritten: true } }
    : fate;
};

/** Whether a fate has a different reply, status or harm from the `last` one. */
export const hasResultChanged = (
  { result }: RequestFateClaim,
  last: RequestFateClaim | undefined,
): boolean => last?.result.reply !== result.reply || !hasSameStatus(last.result, result);

/**
 * Reads the events that a run has retained for its requests, each only once, and records every change in a request's
 * result.
 */
export class ResultChangeLog {
  readonly events: readonly RetainedRequestEvent[];
  readonly phases: Phases<never>;
  readonly changes = new Map<OperationId, readonly DetectedResultChange[]>();
  /** The number of the run's events for which `changes` is complete. */
  eventCount = 0;
  /** The entries of `changes`, in the order in which they were found. */
  readonly found: DetectedResultChange[] = [];
  readonly #run: Run;
  readonly #known: KnownResultChanges | undefined;
  readonly #records: EventRecord[] = [];
  readonly #notes: RecordedNote[] = [];
  readonly #unsettled = new Set<OperationId>();
  /**
   * The indices of the tracked requests in `run.operations`. Indices are stored because a request's record is replaced
   * when it ends.
   */
  readonly #followed: number[] = [];
  /** Each tracked request's index in `#followed`. */
  readonly #positions = new Map<OperationId, number>();
  #phrases: readonly Written[] = [];
  readonly #sample = new SampledRequestJudge();
  /** The writes that the Durability verdict listed as lost when all requests were last judged. */
  #lost: ReadonlySet<OperationId> = new Set();
  #lastFault = -1;
  #fork: World | null = null;
  #script: Run['scenario']['script'] | null = null;

  constructor(
    run: Run,
    phases: Phases<never>,
    events: readonly RetainedRequestEvent[],
    known?: KnownResultChanges,
  ) {
    this.#run = run;
    this.#known = known;
    this.phases = phases;
    this.events = events;
  }

  /** The time of the last event that this log has read. */
  get nowMicros(): Micros {
    return this.#records.at(-1)?.atMicros ?? 0;
  }

  /**
   * Reads the next retained event, if its index is below `eventCount`. Returns false if there is none.
   * @param recentEvent a request that starts before this event and goes well is judged only at its start and its end
   */
  advance(eventCount: number, recentEvent: number): boolean {
    const event = this.events[this.#records.length];
    if (event === undefined || event.record.index >= eventCount) return false;
    const { effects, index } = event.record;
    const isFault = isFaultOrRepair(event.record);
    const isKnown = index < (this.#known?.eventCount ?? 0);
    // Judge all requests just before a fault, so that changes which went unnoticed are not attributed to it.
    if (isFault && !isKnown) this.#update(index, index, true);
    this.#take(event);
    for (const effect of effects)
      if (effect.kind === 'invoke') this.#follow(operationIdOf(effect.request));
    if (isFault) this.#lastFault = index;
    if (erasesDisk(event.record)) this.#sample.includeAll();
    if (isKnown) this.#recordKnown(index);
    if (isKnown || !event.isDecisive) return true;
    const changed = this.#update(index + 1, index, isUpheaval(event));
    if (!isUpheaval(event) && changed.some((fate) => this.#isShared(fate)))
      this.#update(index + 1, index, true);
    if (index < recentEvent && startsRequest(event)) this.#skipRoutine(index);
    return true;
  }

  #take({ notes, record }: RetainedRequestEvent): void {
    this.#records.push(record);
    this.#notes.push(...notes);
  }

  #recordKnown(event: number): void {
    for (;;) {
      const change = this.#known?.changes[this.found.length];
      if (change === undefined || change.foundAtEvent > event) return;
      this.#record(change);
    }
  }

  #lastOf(id: OperationId): DetectedResultChange | undefined {
    return this.changes.get(id)?.at(-1);
  }

  /**
   * Whether a change in this request suggests that others have changed too: the request began before the last fault, or
   * it is lost.
   */
  #isShared({ request, result }: RequestFateClaim): boolean {
    return request.invokedByEvent < this.#lastFault || isRequestLostOrDiscarded(result);
  }

  /**
   * Returns the upcoming events, up to the last one that can decide this request before another request starts. Returns
   * none if they include a fault, repair or election.
   */
  #listStretch({ completedByEvent, operation }: OperationRecord): readonly RetainedRequestEvent[] {
    const stretch: RetainedRequestEvent[] = [];
    for (let index = this.#records.length; ; index++) {
      const event = this.events[index];
      if (event === undefined || isUpheaval(event)) return [];
      if (startsRequest(event)) break;
      stretch.push(event);
      if (isRead(operation.kind) && event.record.index === completedByEvent) break;
    }
    return stretch.slice(0, stretch.findLastIndex(({ isDecisive }) => isDecisive) + 1);
  }

  /**
   * A shortcut for a request that has just started: skips to the end of its events (see `#listStretch`) and judges it
   * once. If anything is wrong there, it undoes the skip, and the events are read one by one.
   */
  #skipRoutine(startEvent: number): void {
    const request = this.#run.operations.findLast((each) => each.invokedByEvent === startEvent);
    if (request?.outcome !== 'ok' || request.completedByEvent === null) return;
    const { completedAtMicros, completedByEvent, id } = request;
    const stretch = this.#listStretch(request);
    const foundAtEvent = stretch.at(-1)?.record.index ?? -1;
    if (foundAtEvent < completedByEvent) return;
    const [records, notes] = [this.#records.length, this.#notes.length];
    const [fork, script, checkpoint] = [this.#fork, this.#script, this.#fork?.checkpoint()];
    for (const event of stretch) this.#take(event);
    const changed = this.#judge(foundAtEvent + 1, false);
    const isUneventful = (fate: RequestFateClaim): boolean => {
      const last = this.#lastOf(fate.request.id)?.fate;
      const wasWell = fate.request.id === id || (last !== undefined && isRoutine(last));
      return wasWell && isRoutine(fate) && !this.#isShared(fate) && !this.#mayHideLoss(fate);
    };
    if (changed.some((fate) => fate.request.id === id) && changed.every(isUneventful)) {
      for (const fate of changed)
        this.#record({
          event: completedByEvent,
          atMicros: completedAtMicros ?? 0,
          fate,
          foundAtEvent,
        });
      return;
    }
    this.#records.length = records;
    this.#notes.length = notes;
    if (checkpoint) fork?.restore(checkpoint);
    [this.#fork, this.#script] = [fork, script];
  }

  /**
   * Whether a write may have been lost unnoticed. A protocol stops reporting a write once it has compacted its log,
   * even if the write was lost.
   */
  #mayHideLoss({ request, result, source }: RequestFateClaim): boolean {
    return (
      Boolean(this.phases.fate) && updatesOneKey(request) && source === 'plain' && !result.holders
    );
  }

  #follow(id: OperationId): void {
    if (!isFreePlay(this.#run.scenario) && !nonWorkloadOperationsIn(this.#run).has(id)) return;
    const { operations } = this.#run;
    let index = (this.#followed.at(-1) ?? -1) + 1;
    while (index < operations.length && operations[index]?.id !== id) index++;
    const request = operations[index];
    if (request === undefined) return;
    this.#phrases = [...this.#phrases, ...multiWordValuesOf(request.operation)];
    this.#positions.set(id, this.#followed.push(index) - 1);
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

  /**
   * Returns the requests to judge after an ordinary event: the latest unsettled ones, and the latest writes that
   * another request can still overwrite.
   */
  #listWatched(started: readonly OperationRecord[]): readonly OperationRecord[] {
    const unsettled = [...this.#unsettled].slice(-MAX_WATCHED);
    const recent = started.slice(-MAX_REJUDGED_REQUESTS);
    const older = unsettled
      .filter((id) => this.#canMove(id))
      .map((id) => this.#positions.get(id) ?? started.length)
      .filter((position) => position < started.length - MAX_REJUDGED_REQUESTS)
      .sort((one, other) => one - other);
    return [
      ...older.flatMap((position) => started[position] ?? []),
      ...recent.filter(({ id, operation }, index) => {
        if (unsettled.includes(id)) return true;
        if (index < recent.length - MAX_WATCHED || isRead(operation.kind)) return false;
        return !this.#lastOf(id)?.fate.result.isOverwritten;
      }),
    ];
  }

  /**
   * Whether a request can still make progress, because its client is waiting or a server stores it. Any other request
   * is unsettled only because its client gave up.
   */
  #canMove(id: OperationId): boolean {
    const { holders, reply = 'open' } = this.#lastOf(id)?.fate.result ?? {};
    return reply === 'open' || Boolean(holders?.running.length || holders?.crashed.length);
  }

  /**
   * Returns the first event whose notes are needed to judge the `watched` requests. An update needs no notes from
   * before its start, and a read needs none from before the recent requests.
   */
  #firstNoteEvent(
    watched: readonly OperationRecord[],
    started: readonly OperationRecord[],
  ): number {
    const firstEvent = watched[0]?.invokedByEvent ?? 0;
    const recentEvent = started.at(-MAX_REJUDGED_REQUESTS - 1)?.invokedByEvent ?? 0;
    return watched.every(updatesOneKey) ? firstEvent : Math.min(firstEvent, recentEvent);
  }

  /**
   * Adds to the sample the requests that must be judged individually: the unsettled ones, and those that the Durability
   * verdict has started or stopped listing as lost.
   */
  #singleOut(cluster: DurabilityCheckedCluster): void {
    const unsettled = [...this.#unsettled].filter((id) => this.#canMove(id));
    const lost = new Set(cluster.lostWrites?.()?.ids);
    const changed = [...lost, ...this.#lost].filter((id) => lost.has(id) !== this.#lost.has(id));
    for (const id of [...unsettled.slice(-MAX_SINGLED_OUT), ...changed]) this.#sample.include(id);
    this.#lost = lost;
  }

  /** Judges the requests after `eventCount` events, and returns the fates that have changed. */
  #judge(eventCount: number, judgesAll: boolean): readonly RequestFateClaim[] {
    const run = this.#run;
    const { operations } = run;
    const started = this.#followed.map((index) => operations[index] as OperationRecord);
    const watched = judgesAll ? started : this.#listWatched(started);
    if (watched[0] === undefined) return [];
    const world = this.#worldAt(eventCount);
    const durability = lazy(() => ({ lost: createLostWritesFinderForRun(run)(world) }));
    const cluster = clusterViewAt(
      run,
      {
        world,
        requests: started,
        phrases: this.#phrases,
        notes: this.#notes,
        eventsBefore: () => this.#records,
        judgeDurability: () => durability().lost,
      },
      judgesAll ? 0 : this.#firstNoteEvent(watched, started),
    );
    const phases = narrationPhasesFor(run, this.phases);
    const judgeTogether = (requests: readonly OperationRecord[]): readonly RequestFateClaim[] =>
      requestFatesOf(run.protocol, phases, cluster, operationsAfter(requests, eventCount)).map(
        (fresh) =>
          withEarlierResultFacts(
            fresh,
            this.#lastOf(fresh.request.id)?.fate,
            watched.length === started.length,
          ),
      );
    if (judgesAll) this.#singleOut(cluster);
    const fates = judgesAll ? this.#sample.judge(started, judgeTogether) : judgeTogether(watched);
    const changed = fates.filter((fate) =>
      hasResultChanged(fate, this.#lastOf(fate.request.id)?.fate),
    );
    if (!judgesAll) for (const { request } of changed) this.#sample.include(request.id);
    return changed;
  }

  /** Judges the requests after `eventCount` events, records the changes, and returns the changed fates. */
  #update(
    eventCount: number,
    foundAtEvent: number,
    judgesAll: boolean,
  ): readonly RequestFateClaim[] {
    const changed = this.#judge(eventCount, judgesAll);
    for (const fate of changed) {
      const change =
        foundAtEvent < eventCount
          ? { event: foundAtEvent, atMicros: this.#worldAt(eventCount).nowMicros, fate }
          : backdateResultChange(this.#run, eventCount, fate, this.#lastOf(fate.request.id));
      this.#record({ ...change, foundAtEvent });
    }
    return changed;
  }

  #record(change: DetectedResultChange): void {
    const { id } = change.fate.request;
    if (canResultStillChange(change.fate)) this.#unsettled.add(id);
    else this.#unsettled.delete(id);
    this.changes.set(id, [...(this.changes.get(id) ?? []), change]);
    this.found.push(change);
  }
}

/**
 * Dates a change that was noticed late. It gets the time of the last event that is known to precede it: the request's
 * reply or start, its previous change, or the last fault or repair.
 */
export const backdateResultChange = (
  { events, interventions }: Run,
  eventCount: number,
  fate: RequestFateClaim,
  last: RequestResultChange | undefined,
): RequestResultChange => {
  const { completedByEvent, invokedByEvent } = fate.request;
  const fault = interventions.findLast((each) => each.index < eventCount && isFaultOrRepair(each));
  const event = Math.max(completedByEvent ?? invokedByEvent, last?.event ?? 0, fault?.index ?? 0);
  return { event, atMicros: events.atMicrosOf(event) ?? 0, fate };
};

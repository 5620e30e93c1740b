/**
 * Retains the old events that concern requests. A long run keeps only its recent events in memory, but a request's
 * result also depends on older ones.
 */
import { isFreePlay } from '../../protocols/free-play.ts';
import { isServerId, type NodeId, type OperationId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, InterventionRecord, NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { storedCopiesOf } from '../cluster/copies.ts';
import { hasWorkload } from '../outcomes/run-outcomes.ts';
import { notesBetween, notesOfEvent, type RecordedNote } from './notes.ts';
import { type InterruptibleTask, runToCompletion } from './task.ts';

/** The most events that are read before or after an action. More would block the page. */
export const MAX_PAST_EVENTS = 10_000;
/**
 * The most events to retain after an action, plus `RETAINED_PER_SERVER` for each server. A limit is needed because a
 * busy cluster never settles.
 */
const MAX_RETAINED = 400;
const RETAINED_PER_SERVER = 10;
/** The number of background requests before an action that are tracked, because the action can undo them. */
const MAX_EARLIER_REQUESTS = 50;
const EVENTS_PER_STEP = 64;

/** Returns the operations that the user or the script has requested, as opposed to those of a workload. */
export const nonWorkloadOperationsIn = (run: Run): ReadonlySet<OperationId> => {
  if (!hasWorkload(run)) return new Set(run.operations.map(({ id }) => id));
  const queues = new Map<NodeId, InterventionRecord[]>();
  for (const record of run.interventions) {
    const { intervention } = record.entry;
    if (intervention.kind === 'operation' && record.skipped === undefined)
      queues.set(intervention.client, [...(queues.get(intervention.client) ?? []), record]);
  }
  const requested = new Set<OperationId>();
  for (const { client, id, invokedByEvent, operation } of run.operations) {
    const queue = queues.get(client) ?? [];
    const turn = queue.findIndex(
      ({ entry: { intervention }, index }) =>
        index <= invokedByEvent &&
        intervention.kind === 'operation' &&
        isSameValue(intervention.operation, operation),
    );
    if (turn < 0) continue;
    queue.splice(turn, 1);
    requested.add(id);
  }
  return requested;
};

/** An event that concerns a request. */
export interface RetainedRequestEvent {
  readonly record: EventRecord;
  readonly notes: readonly RecordedNote[];
  /** True if a request's result can change in this event. Other events are kept only for their notes. */
  readonly isDecisive: boolean;
}

interface Reader {
  readonly events: RetainedRequestEvent[];
  /**
   * In a protocol with a leader, the notes of the events that have a note with text. They include every step of an
   * election.
   */
  readonly notes: RecordedNote[];
  /** The event indices at which reading stopped until the next action. */
  readonly gaps: number[];
  revision: number;
  eventCount: number;
  /** The event at which to stop reading after the last action. Reading also stops when `events` reaches `maxLength`. */
  untilEvent: number;
  maxLength: number;
}

const readers = new WeakMap<Run, Reader>();

const changesData = (protocol: Protocol, { after, before, node }: EventRecord): boolean => {
  if (!after || !before || after.context === before.context || !isServerId(node ?? ''))
    return false;
  const dataIn = (state: NodeState) =>
    storedCopiesOf(protocol, state).copies.filter(({ isVariable }) => !isVariable);
  return !isSameValue(dataIn(before), dataIn(after));
};

const mayChangeResult = ({ operations, protocol }: Run, record: EventRecord): boolean =>
  record.kind === 'intervention' ||
  record.kind === 'start' ||
  record.effects.some((effect) =>
    effect.kind === 'note'
      ? effect.outcome !== undefined
      : effect.kind === 'invoke' || effect.kind === 'complete',
  ) ||
  (record.index > (operations[0]?.invokedByEvent ?? record.index) && changesData(protocol, record));

const explainsRequest = ({ effects, operation }: EventRecord): boolean =>
  effects.some(
    (effect) =>
      effect.kind === 'reply' ||
      (effect.kind === 'note' && (operation !== null || effect.important)),
  );

/**
 * Returns the events after which results must be tracked: the actions, and the starts of the requests that they made,
 * which can be later if a request was queued.
 */
const listOpenings = (run: Run, fromEvent: number, untilEvent: number): readonly number[] => {
  const isInRange = (index: number): boolean => index >= fromEvent && index < untilEvent;
  const started = run.operations.filter(({ invokedByEvent }) => isInRange(invokedByEvent));
  const requested = started.length > 0 ? nonWorkloadOperationsIn(run) : null;
  return [
    ...run.interventions.map(({ index }) => index).filter(isInRange),
    ...started.flatMap(({ id, invokedByEvent }) => (requested?.has(id) ? invokedByEvent : [])),
  ].sort((one, other) => one - other);
};

/**
 * Returns the event at which reading resumes for an action: the action itself, or the start of the background requests
 * just before it.
 */
const resumptionOf = (run: Run, opening: number): number => {
  if (!isFreePlay(run.scenario) || !hasWorkload(run)) return opening;
  const earlier = run.operations.filter(
    ({ invokedByEvent }) => invokedByEvent < opening && invokedByEvent >= opening - MAX_PAST_EVENTS,
  );
  return earlier.slice(-MAX_EARLIER_REQUESTS)[0]?.invokedByEvent ?? opening;
};

const readerOf = (run: Run): Reader => {
  const known = readers.get(run);
  const { revision } = run.records;
  const reader =
    known && run.records.keptSince(known.revision) >= known.eventCount
      ? known
      : { events: [], notes: [], gaps: [], revision, eventCount: 0, untilEvent: 0, maxLength: 0 };
  reader.revision = revision;
  readers.set(run, reader);
  return reader;
};

const isReading = ({ eventCount, events, maxLength, untilEvent }: Reader): boolean =>
  eventCount < untilEvent && events.length < maxLength;

const hasSentence = (effect: EventRecord['effects'][number]): boolean =>
  effect.kind === 'note' && effect.text !== '';

/** Returns the events that `retainRequestEvents` has retained so far, without reading any further. */
export const requestEventsRetainedSoFar = (run: Run): readonly RetainedRequestEvent[] =>
  readerOf(run).events;

/**
 * Returns the events that concern requests, in order and at least up to `eventCount`. The same list keeps growing, and
 * is replaced only if the run's past changes. Its contents do not depend on how the run was played.
 */
export function* retainRequestEvents(
  run: Run,
  eventCount: number,
): InterruptibleTask<readonly RetainedRequestEvent[]> {
  const reader = readerOf(run);
  const { events } = reader;
  const openings = listOpenings(run, reader.eventCount, eventCount);
  for (const opening of [...openings, eventCount]) {
    const resumption = opening < eventCount ? resumptionOf(run, opening) : eventCount;
    while (reader.eventCount <= opening) {
      const isOpen = isReading(reader);
      const index = isOpen ? reader.eventCount : Math.max(reader.eventCount, resumption);
      const record = index < eventCount ? run.records.at(index) : undefined;
      if (record === undefined) return events;
      if (index === opening) {
        reader.untilEvent = index + MAX_PAST_EVENTS;
        reader.maxLength = events.length + MAX_RETAINED + RETAINED_PER_SERVER * run.scenario.nodes;
      }
      const matters = mayChangeResult(run, record);
      const isDecisive = matters && (isOpen || index === opening);
      if (matters || explainsRequest(record))
        events.push({ record, notes: notesOfEvent(record), isDecisive });
      reader.eventCount = index + 1;
      if ((isOpen || index === opening) && run.protocol.needsLeader) {
        if (record.effects.some(hasSentence)) reader.notes.push(...notesOfEvent(record));
        if (!isReading(reader)) reader.gaps.push(index + 1);
      }
      if (index % EVENTS_PER_STEP === 0) yield;
    }
  }
  return events;
}

/**
 * Returns the servers' notes after each action, up to the moment shown. `gaps` are the events from which some notes are
 * missing.
 */
export const retainedNotes = (
  run: Run,
): { readonly notes: readonly RecordedNote[]; readonly gaps: readonly number[] } => {
  runToCompletion(retainRequestEvents(run, run.eventCount));
  const { gaps, notes } = readerOf(run);
  return { gaps, notes: notesBetween(notes, 0, run.eventCount) };
};

/** Returns the retained events before `untilEvent`, as they are known at the later position `eventCount`. */
export function* requestEventsRetainedBefore(
  run: Run,
  untilEvent: number,
  eventCount: number,
): InterruptibleTask<readonly RetainedRequestEvent[]> {
  if (untilEvent <= 0) return [];
  const events = yield* retainRequestEvents(run, eventCount);
  const end = events.findLastIndex(({ record }) => record.index < untilEvent) + 1;
  return events.slice(0, end);
}

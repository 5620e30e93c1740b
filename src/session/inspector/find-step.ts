/* Searches a run's past and future for a step. */
import { triggerOf } from '../../kit/algorithm/follow.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { eventsPerSlice, type Run } from '../../sim/run/run.ts';

/** The number of events read at a time. Older records are rebuilt by replay, so they are read in blocks. */
export const EVENTS_PER_BLOCK = 256;
/**
 * The number of events that a search during rendering looks back. The arrow buttons search the whole run instead, over
 * several frames.
 */
export const MAX_EVENTS_SEARCHED_BACK = 5_000;

/** A search that yields between blocks of events. */
export type StepSearch = Generator<void, EventRecord | null>;

/** Selects the steps that a search is for. */
export type StepPredicate = (record: EventRecord) => boolean;

/** Returns whether an event is a server's step: its start, a message, a timer or a change of members. */
export const isServerStep = (record: EventRecord): boolean => triggerOf(record) !== null;

/** Finds the last matching event with an index below `end`, and not below `start`. */
export function* findPreviousStep(
  { protocol, records }: Run,
  matches: StepPredicate,
  end: number,
  start = 0,
): StepSearch {
  // Yield more often for a user's protocol, because `matches` may repeat each step in the sandbox.
  const sliceEvents = eventsPerSlice(protocol, EVENTS_PER_BLOCK);
  for (let to = end; to > start; to -= EVENTS_PER_BLOCK) {
    const block = [...records.between(Math.max(start, to - EVENTS_PER_BLOCK), to)].reverse();
    for (const [index, record] of block.entries()) {
      if (matches(record)) return record;
      if ((index + 1) % sliceEvents === 0) yield;
    }
  }
  return null;
}

/** Finds the next matching event in a copy of the run, so that nothing later shows on the page meanwhile. */
export function* findNextStep(run: Run, matches: StepPredicate, untilMicros: Micros): StepSearch {
  const world = run.fork(run.eventCount, { keepsScript: true });
  const found: EventRecord[] = [];
  world.recordTo((record) => matches(record) && found.push(record));
  while (found.length === 0 && world.step(untilMicros))
    if (world.eventCount % eventsPerSlice(run.protocol, EVENTS_PER_BLOCK) === 0) yield;
  return found[0] ?? null;
}

/** Finds the last matching event at once, among the 5,000 before `end`. */
export const findRecentStep = (
  run: Run,
  matches: StepPredicate,
  end: number,
  start = 0,
): EventRecord | null => {
  const search = findPreviousStep(
    run,
    matches,
    end,
    Math.max(start, end - MAX_EVENTS_SEARCHED_BACK),
  );
  let step = search.next();
  while (!step.done) step = search.next();
  return step.value;
};

/** Returns a function that gives the last matching step at the moment shown. During Play it reads each event once. */
export const createLastStepTracker = (
  run: Run,
  matches: StepPredicate,
): (() => EventRecord | null) => {
  let read = { eventCount: 0, revision: run.records.revision };
  let step: EventRecord | null = null;
  return () => {
    const { eventCount, interventions, records, world } = run;
    const earliest = Math.max(0, eventCount - MAX_EVENTS_SEARCHED_BACK);
    const isContinued =
      read.eventCount >= earliest &&
      read.eventCount <= Math.min(eventCount, records.keptSince(read.revision));
    const start = isContinued ? read.eventCount : earliest;
    step = findRecentStep(run, matches, eventCount, start) ?? (isContinued ? step : null);
    read = { eventCount, revision: records.revision };
    // A crash stays its server's last step, however long ago it was.
    step ??=
      interventions.findLast(
        (each) =>
          each.index < eventCount && matches(each) && world.node(each.node ?? '').status === 'down',
      ) ?? null;
    return step;
  };
};

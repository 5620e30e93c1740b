import type { EventRecord } from '../../sim/run/record.ts';
import { eventsPerSlice, type Run } from '../../sim/run/run.ts';
import { EVENTS_PER_BLOCK, findPreviousStep, type StepPredicate } from './find-step.ts';

interface StepQuery {
  /** Only events before this index are searched. */
  readonly end: number;
  /** The revision of the run's records when the search began. The search gives up if the events before `end` change. */
  readonly revision: number;
}

/** Finds the last matching step, reading one block of events in each task. */
export const findEarlierNotableStep = async (
  run: Run,
  matches: StepPredicate,
  { end, revision }: StepQuery,
  signal: AbortSignal,
): Promise<EventRecord | null> => {
  const search = findPreviousStep(run, matches, end);
  const slicesPerTask = EVENTS_PER_BLOCK / eventsPerSlice(run.protocol, EVENTS_PER_BLOCK);
  while (!signal.aborted && run.records.keptSince(revision) >= end) {
    for (let slice = 0; slice < slicesPerTask; slice++) {
      const { done, value } = search.next();
      if (done) return value;
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
  return null;
};

import type { Micros } from '../../sim/data/time.ts';
import { eventsPerSlice, type Run } from '../../sim/run/run.ts';

/** A long computation, written as a generator that yields wherever it may be suspended until the next frame. */
export type InterruptibleTask<Result> = Generator<void, Result>;

/** Runs a task to its end synchronously, and returns its result. */
export const runToCompletion = <Result>(steps: InterruptibleTask<Result>): Result => {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
};

const EVENTS_PER_STEP = 50;

/** Advances a run to a time, incrementally. */
export function* advanceIncrementally(run: Run, toMicros: Micros): InterruptibleTask<void> {
  while (!run.advanceSome(toMicros, eventsPerSlice(run.protocol, EVENTS_PER_STEP))) yield;
}

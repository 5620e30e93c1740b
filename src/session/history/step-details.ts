import { type StateDifference, stateChanges } from '../../kit/steps/changes.ts';
import { describeStep } from '../../kit/steps/describe-step.ts';
import { TimerUnitCheck } from '../../kit/steps/timer-units.ts';
import { consoleLinesOf } from '../../sim/machine/console-notes.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** Everything that the author of a handler needs to see of one step. Nothing is shortened. */
export interface StepDetails {
  /** The event in full, such as `n1 receives Vote from n2: term=3 granted=true`. */
  readonly description: string;
  readonly consoleLines: readonly string[];
  readonly changes: readonly StateDifference[];
  /** Probable mistakes, such as a delay given in milliseconds. */
  readonly warnings: readonly string[];
}

/** Returns an event's full description, console output, state changes and warnings. */
export const stepDetails = (record: EventRecord): StepDetails => {
  const timers = new TimerUnitCheck();
  timers.observe(record);
  return {
    description: describeStep(record),
    consoleLines: consoleLinesOf(record),
    changes: stateChanges(record),
    warnings: timers.warnings,
  };
};

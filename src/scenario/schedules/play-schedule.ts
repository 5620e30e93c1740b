import type { Schedule } from '../../check/schedules/schedule.ts';
import { concurrencyControl, type Method } from '../../protocols/concurrency-control/index.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import { Run } from '../../sim/run/run.ts';
import { clientNumbers, scheduleScenario } from './schedule-scenario.ts';

/** What a client saw of one step. */
export interface ScheduleStepResult {
  /** `ok`, `fail`, `blocked` if it never ended, or what a read returned: `100`, `x=1 y=2` or `none`. */
  readonly reply: string;
  readonly hasWaited: boolean;
}

/** Returns the reply that a step got, as in `ScheduleStepResult`. */
export const replyOf = ({ outcome, result }: OperationRecord): string => {
  if (result?.kind === 'value') return result.value ?? 'none';
  return outcome === 'ok' || outcome === 'fail' ? outcome : 'blocked';
};

/** Returns the operation of the step at an index, unless its client never got to submit it. */
export const operationAt = (
  { operations }: Run,
  schedule: Schedule,
  index: number,
): OperationRecord | undefined => {
  const transaction = schedule[index]?.transaction ?? 0;
  const earlier = schedule.slice(0, index).filter((each) => each.transaction === transaction);
  const name = `c${clientNumbers(schedule).get(transaction)}`;
  return operations.filter(({ client }) => client === name)[earlier.length];
};

/** Runs a schedule under a method, and returns the result of each step. */
export const playSchedule = (schedule: Schedule, method: Method): readonly ScheduleStepResult[] => {
  const scenario = scheduleScenario(schedule, method);
  const run = Run.start(concurrencyControl, scenario, { monitors: false });
  run.advanceTo(scenario.untilMicros);
  const clients = clientNumbers(schedule);
  return schedule.map(({ transaction }, index) => {
    const number = clients.get(transaction);
    const operation = operationAt(run, schedule, index);
    if (operation === undefined) return { reply: 'blocked', hasWaited: false };
    const records = run.records.between(
      operation.invokedByEvent,
      operation.completedByEvent ?? run.eventCount,
    );
    const hasWaited = [...records].some(({ effects }) =>
      effectsByKind(effects).notes.some(
        ({ data, id }) => id === 'wait' && data?.['name'] === `T${number}`,
      ),
    );
    return { reply: replyOf(operation), hasWaited };
  });
};

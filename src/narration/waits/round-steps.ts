import { sum } from '../../sim/data/arithmetic.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { CriticalPathStep, RequestWaitBreakdown } from './request-wait.ts';
import { waitRoundingUnitOf } from './wait-time.ts';

/** Rounds durations to a unit by the largest remainder method, so that they add up to the rounded total. */
const apportion = <Item extends { readonly micros: Micros }>(
  items: readonly Item[],
  totalMicros: Micros,
  unit: Micros,
): readonly Item[] => {
  const floor = ({ micros }: Item): number => Math.floor(micros / unit);
  const raised = items
    .toSorted((one, other) => (other.micros % unit) - (one.micros % unit))
    .slice(0, Math.round(totalMicros / unit) - sum(items.map(floor)));
  return items.map((item) => ({
    ...item,
    micros: (floor(item) + Number(raised.includes(item))) * unit,
  }));
};

/** Returns a wait's parts as they are printed, which add up to the printed wait. */
export const roundWaitPartDurations = ({
  micros,
  parts,
}: RequestWaitBreakdown): RequestWaitBreakdown['parts'] =>
  apportion(parts, micros, waitRoundingUnitOf(micros));

/** A step with its printed duration. */
export type StepWithRoundedDuration = CriticalPathStep & { readonly micros: Micros };

/** Returns a wait's steps with durations that add up to the printed parts. */
export const roundStepDurations = (
  wait: RequestWaitBreakdown,
): readonly StepWithRoundedDuration[] => {
  const exact = wait.steps.map((step) => ({ step, micros: step.toMicros - step.fromMicros }));
  const rounded = new Map(
    roundWaitPartDurations(wait)
      .flatMap(({ kind, micros }) =>
        apportion(
          exact.filter(({ step }) => step.kind === kind),
          micros,
          waitRoundingUnitOf(wait.micros),
        ),
      )
      .map(({ micros, step }) => [step, micros]),
  );
  return wait.steps.map((step) => ({ ...step, micros: rounded.get(step) ?? 0 }));
};

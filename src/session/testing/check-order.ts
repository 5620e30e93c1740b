import { expect } from 'vitest';
import type { RecordedNote } from '../../narration/lookahead/notes.ts';
import { lastStepOfStop, type NarrationStop } from '../../narration/model/stop.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns the steps that a stop tells, each as its event plus `shift`, and its index among that event's effects. */
const stepsOf = ({ event, phase, recovery, retry }: NarrationStop, shift: number) =>
  recovery || retry
    ? [{ event: event + shift, effect: 0 }]
    : ((phase?.step.notes ?? []) as readonly RecordedNote[]).map(({ effect, record }) => ({
        event: record.index + shift,
        effect: record.effects.indexOf(effect),
      }));

/**
 * Checks that no stop tells a step which led to that of an earlier stop.
 * @param startCounts the number of events at time 0 as each stop was shown. A new client adds one, which renumbers all later events.
 */
export const checkStopOrder = (
  { events, records }: Run,
  shown: readonly NarrationStop[],
  phases: Phases<never>,
  startCounts: readonly number[],
): void => {
  const stops = shown.map(lastStepOfStop).map((stop, index) => {
    const shift = events.countUntil(0) - (startCounts[index] ?? 0);
    return { ...stop, steps: stepsOf(stop, shift) };
  });
  for (const [index, stop] of stops.entries()) {
    const [first] = stop.steps;
    if (first === undefined) continue;
    const causes = new Set<number>();
    for (let event = first.event; event >= 0; event = records.at(event)?.cause ?? -1)
      causes.add(event);
    const late = stops
      .slice(index + 1)
      .find((each) =>
        each.steps.some(({ effect, event }) =>
          event === first.event
            ? effect < first.effect && !phases.stops?.[stop.phase?.id ?? '']?.isNotedLate
            : causes.has(event),
        ),
      );
    expect(late?.text, `the cause of “${stop.text}” comes later`).toBeUndefined();
  }
};

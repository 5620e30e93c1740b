import type { Micros } from '../../sim/data/time.ts';
import { type InterventionRecord, scriptEntryOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { parseMessagePattern } from '../../sim/scenario/message-pattern.ts';

/** A script step that had no effect. */
export interface SkippedStep {
  readonly atMicros: Micros;
  readonly atEvent: number;
  readonly intervention: Intervention;
  readonly reason: string;
}

const batchOf = ({ atMicros, entry }: InterventionRecord): string =>
  `${atMicros} ${entry.intervention.kind}`;

/** A step that selects messages by type has one further record for each message that it affects. */
const unmatchedReason = (
  record: InterventionRecord,
  all: readonly InterventionRecord[],
): string | undefined => {
  const { intervention } = record.entry;
  const pattern = 'message' in intervention ? parseMessagePattern(intervention.message) : null;
  return pattern === null ||
    all.some(
      (other) => other.index > record.index && scriptEntryOf(other) === scriptEntryOf(record),
    )
    ? undefined
    : `No matching ${pattern.type} message was sent.`;
};

/** Returns the script steps skipped up to the moment shown. Unless the run `isOver`, a step may still get the message that it waits for. */
export const skippedStepsOf = (
  { eventCount, interventions }: Pick<Run, 'eventCount' | 'interventions'>,
  isOver = true,
): readonly SkippedStep[] => {
  // `restart all` is one step per node, and has done its job if any node restarted.
  const recoveries = new Set(
    interventions
      .filter(
        ({ entry, skipped }) =>
          skipped === undefined && ['restart', 'resume'].includes(entry.intervention.kind),
      )
      .map(batchOf),
  );
  return interventions.flatMap((record) => {
    const {
      atMicros,
      index,
      skipped = isOver ? unmatchedReason(record, interventions) : undefined,
    } = record;
    if (skipped === undefined || index >= eventCount || recoveries.has(batchOf(record))) return [];
    return {
      atMicros,
      atEvent: index,
      intervention: scriptEntryOf(record).intervention,
      reason: skipped,
    };
  });
};

import { keysOf, type OperationRecord } from '../../../sim/clients/operation.ts';
import { seconds } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import { effectOf } from '../../../sim/scenario/degradation.ts';

/** How long a request that timed out keeps being reported, unless a later reply or a repair resolves it. */
const REPORTED_MICROS = seconds(10);

/** Returns a key that is equal for similar requests: those with the same client, kind of operation and keys. */
const signatureOf = ({ client, operation }: OperationRecord): string =>
  JSON.stringify([client, operation.kind, keysOf(operation)]);

/**
 * Lists the recent requests that timed out, latest first. A request is omitted once its client has had a reply to a
 * similar request, or if it was sent before the last repair.
 */
export const unresolvedTimeouts = ({
  eventCount,
  interventions,
  nowMicros,
  operations,
}: Pick<
  Run,
  'eventCount' | 'interventions' | 'nowMicros' | 'operations'
>): readonly OperationRecord[] => {
  const repairEvent =
    interventions.findLast(
      ({ entry, index, skipped }) =>
        index < eventCount && skipped === undefined && effectOf(entry.intervention) === 'repair',
    )?.index ?? -1;
  const recent = operations.filter(
    ({ completedAtMicros, completedByEvent, invokedByEvent }) =>
      invokedByEvent > repairEvent &&
      (completedByEvent ?? eventCount) < eventCount &&
      nowMicros - (completedAtMicros ?? nowMicros) <= REPORTED_MICROS,
  );
  if (!recent.some(({ outcome }) => outcome === 'unknown')) return [];
  const latest = new Map(recent.map((record) => [signatureOf(record), record]));
  return [...latest.values()]
    .filter(({ outcome }) => outcome === 'unknown')
    .sort((one, other) => (other.completedByEvent ?? 0) - (one.completedByEvent ?? 0));
};

import type { OperationRecord } from '../../sim/clients/operation.ts';
import { type Micros, printTime } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns when a request's client crashed, if it has done so since it sent the request. */
export const clientCrashMicrosOf = (
  { eventCount, interventions }: Run,
  { client, invokedByEvent }: OperationRecord,
): Micros | undefined =>
  interventions.find(
    ({ entry, index, node }) =>
      node === client &&
      entry.intervention.kind === 'kill' &&
      index > invokedByEvent &&
      index < eventCount,
  )?.atMicros;

/** Returns how long a client has waited by the run's position: until the reply, until it gave up or crashed, or until now. */
export const waitMicrosOf = (run: Run, request: OperationRecord): Micros =>
  Math.min(
    request.completedAtMicros ?? clientCrashMicrosOf(run, request) ?? run.nowMicros,
    run.nowMicros,
  ) - request.invokedAtMicros;

/** Returns the unit to which a wait and its parts are rounded. */
export const waitRoundingUnitOf = (micros: Micros): Micros => (micros < 1_000 ? 1 : 1_000);

/** Formats a wait: `42 ms`, `1.234 s`. A long one keeps its milliseconds, so that its parts add up to it. */
export const formatWaitDuration = (micros: Micros): string =>
  printTime(Math.round(micros / waitRoundingUnitOf(micros)) * waitRoundingUnitOf(micros));

import type { Partition } from '../../../check/metrics/partitions.ts';
import type { OperationRecord } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { PartitionAvailability } from '../../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { NodeState } from '../../../sim/run/record.ts';

/** The capability of one side of a partition and the operations it served. */
export interface PartitionSideService {
  readonly servers: readonly NodeId[];
  /** A summary, such as `2 of 5: cannot elect or commit`. */
  readonly text: string;
  readonly able: PartitionAvailability['able'];
  /** The number of reads and writes that its servers answered during the partition. */
  readonly reads: number;
  readonly writes: number;
}

/** A period in which the cluster was partitioned or unavailable. */
export interface PartitionPeriod {
  readonly fromMicros: Micros;
  /** When the period ended, or null if it is still going on. */
  readonly untilMicros: Micros | null;
  readonly sides: readonly PartitionSideService[];
}

/**
 * Lists the periods of partition or unavailability up to an event count. `statesOf` supplies the current
 * states of running servers for the last period; earlier ones are judged by server count alone.
 */
export const partitionPeriods = (
  protocol: Pick<Protocol, 'describePart'>,
  partitions: readonly Partition[],
  operations: readonly OperationRecord[],
  eventCount: number,
  statesOf: (servers: readonly NodeId[]) => readonly NodeState[],
): readonly PartitionPeriod[] =>
  partitions.flatMap((partition, place) => {
    if (partition.fromEvent >= eventCount) return [];
    const after = partitions[place + 1];
    const next = after !== undefined && after.fromEvent < eventCount ? after : null;
    const untilEvent = next?.fromEvent ?? eventCount;
    const parts = partition.sides.map(({ servers, live }) => ({
      servers,
      live,
      ...protocol.describePart(live, partition.total, next === null ? statesOf(servers) : []),
    }));
    // Skip periods in which the cluster is whole and available, and those at time 0 in which its servers are still
    // starting.
    const isWhole = parts.length === 1 && parts.every(({ able }) => able === true);
    const isStarting = partition.fromMicros === 0 && next?.fromMicros === 0;
    if (isWhole || isStarting) return [];
    const sides = parts.map(({ servers, live, text, able }): PartitionSideService => {
      const answered = operations.filter(
        ({ outcome, answeredBy, completedByEvent }) =>
          outcome === 'ok' &&
          answeredBy !== null &&
          servers.includes(answeredBy) &&
          completedByEvent !== null &&
          completedByEvent >= partition.fromEvent &&
          completedByEvent < untilEvent,
      );
      const reads = answered.filter(({ operation }) => operation.kind === 'get').length;
      return {
        servers,
        text: `${live} of ${partition.total}: ${text}`,
        able,
        reads,
        writes: answered.length - reads,
      };
    });
    return [{ fromMicros: partition.fromMicros, untilMicros: next?.fromMicros ?? null, sides }];
  });

import type { Partition } from '../../../check/metrics/partitions.ts';
import { formatSideStatusAsPredicate } from '../../../narration/text.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { NodeState } from '../../../sim/run/record.ts';

/** A side of a partition that cannot serve all requests. */
export interface UnavailableSide {
  /** The side's servers. Empty if the limitation applies to the whole cluster. */
  readonly servers: readonly NodeId[];
  /**
   * When the side stopped being fully available. Null if no crash or cut caused that, as when a ring has fallen apart
   * by itself.
   */
  readonly sinceMicros: Micros | null;
  readonly able: false | 'partly';
  /** A clause, such as `a side with 2 of 5 servers cannot elect or commit`. */
  readonly text: string;
}

/** Returns the partition in effect after `eventCount` events, or null before the first. */
export const partitionAt = (
  partitions: readonly Partition[],
  eventCount: number,
): Partition | null => partitions.findLast(({ fromEvent }) => fromEvent < eventCount) ?? null;

/**
 * Lists the sides that the protocol currently considers not fully available. `statesOf` supplies the current states of
 * running servers. `sinceMicros` extends back over an earlier partition only if the number of running servers alone
 * gives the same answer for it.
 */
export const unavailableSides = (
  protocol: Pick<Protocol, 'describePart'>,
  partitions: readonly Partition[],
  eventCount: number,
  statesOf: (servers: readonly NodeId[]) => readonly NodeState[],
): readonly UnavailableSide[] => {
  const partition = partitionAt(partitions, eventCount);
  if (partition === null) return [];
  const { sides, total } = partition;
  // Ignore a side in which every server has crashed, since crashed servers serve nobody with or without a partition.
  const running = sides.filter(({ live }) => live > 0);
  const judged = (running.length > 0 ? running : sides)
    .map((side) => ({
      ...side,
      ...protocol.describePart(side.live, total, statesOf(side.servers)),
    }))
    .toSorted((one, other) => other.live - one.live);
  if (running.length > 0 && judged.some(({ isUnknown }) => isUnknown)) return [];
  const isEverywhere = judged.every(({ able }) => able === judged[0]?.able);
  return (isEverywhere ? judged.slice(0, 1) : judged).flatMap(
    ({ servers, live, text, able, unableTo }) => {
      if (able === true) return [];
      const since = sinceWhen(partitions, partition, (each) =>
        each.sides
          .filter((side) => isEverywhere || side.servers.some((id) => servers.includes(id)))
          .filter((side) => side.live > 0 || running.length === 0)
          .every((side) =>
            [[], statesOf(side.servers)].every(
              (states) => protocol.describePart(side.live, each.total, states).able === able,
            ),
          ),
      );
      const count = `${live} of ${total} servers`;
      const isUnanimous = running.length > 1 && judged.every((side) => side.text === text);
      const subject =
        running.length > 1
          ? `${isEverywhere ? 'the largest side,' : 'a side'} with ${count}${isEverywhere ? ',' : ''}`
          : `the cluster, with ${count} running,`;
      return [
        {
          servers: isEverywhere ? [] : servers,
          sinceMicros: live === total && since === 0 ? null : since,
          able,
          text:
            isUnanimous && unableTo
              ? `no side can ${unableTo}`
              : `${subject} ${formatSideStatusAsPredicate(text)}`,
        },
      ];
    },
  );
};

/** Returns the start of the consecutive sequence of matching partitions that ends with `last`. */
const sinceWhen = (
  partitions: readonly Partition[],
  last: Partition,
  passes: (partition: Partition) => boolean,
): Micros => {
  let place = partitions.indexOf(last);
  while (place > 0) {
    const before = partitions[place - 1];
    if (before === undefined || !passes(before)) break;
    place--;
  }
  return partitions[place]?.fromMicros ?? last.fromMicros;
};

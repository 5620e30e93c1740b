import { formatRegion } from '../../sim/scenario/regions.ts';
import {
  roundTripMicros,
  WORLD_REGIONS,
  type WorldRegion,
} from '../../sim/scenario/world-regions.ts';
import type { DesignRequestKind, DesignRequirement, Objective } from './problem.ts';

/** A proof that no design meets some requirements together. */
export interface RequirementConflict {
  /** The indices of the requirements that it needs, in order. */
  readonly indices: readonly number[];
  readonly title: string;
  readonly argument: string;
}

/** A requirement's demand that one region's requests of one kind succeed. */
interface Demand {
  readonly index: number;
  readonly user: WorldRegion;
  readonly limitMillis: number;
  readonly isDuringPartition: boolean;
}

const demandsOf = (
  requirements: readonly DesignRequirement[],
  kind: DesignRequestKind,
): readonly Demand[] =>
  requirements.flatMap((each, index) => {
    const isDemanded =
      each.kind === 'time'
        ? each.request === kind
        : each.kind === 'service' && each.requests.includes(kind);
    if (!isDemanded || !('users' in each)) return [];
    const limitMillis = each.kind === 'time' ? each.limitMillis : Number.POSITIVE_INFINITY;
    const isDuringPartition = each.failures.includes('region-cut-off');
    return each.users.map((user) => ({ index, user, limitMillis, isDuringPartition }));
  });

const nearestTripMillis = (region: WorldRegion): number =>
  Math.min(
    ...WORLD_REGIONS.filter((each) => each !== region).map((each) => roundTripMicros(region, each)),
  ) / 1_000;

const forbidsRegionLoss = ({ failures, kind }: DesignRequirement): boolean =>
  kind === 'no-loss' && failures.includes('region-destroyed');

const conflict = (
  indices: readonly number[],
  title: string,
  argument: string,
): RequirementConflict => ({
  indices: [...new Set(indices)].sort((a, b) => a - b),
  title,
  argument,
});

const findDistanceConflict = (write: Demand, index: number): RequirementConflict | [] => {
  const [region, tripMillis] = [formatRegion(write.user), nearestTripMillis(write.user)];
  if (write.limitMillis >= tripMillis) return [];
  return conflict(
    [write.index, index],
    'The speed of light',
    `The round trip from ${region} to the nearest other region takes ${tripMillis} ms. A write that is saved within ${write.limitMillis} ms therefore cannot wait to hear that another region has it. If its messages are lost and ${region} is then destroyed, no copy is left.`,
  );
};

const findReadConflict = (
  write: Demand,
  read: Demand,
  fresh: DesignRequirement,
  index: number,
): RequirementConflict | [] => {
  const [writer, reader] = [formatRegion(write.user), formatRegion(read.user)];
  const indices = [write.index, read.index, index];
  if (write.user === read.user) return [];
  if (
    write.isDuringPartition &&
    read.isDuringPartition &&
    fresh.failures.includes('region-cut-off')
  )
    return conflict(
      indices,
      'The CAP theorem',
      `Suppose that ${reader} is cut off. A write in ${writer} must still be saved, and a later read in ${reader} must still be answered. No message can carry the write to ${reader}, so the read misses it. This holds for every protocol (Gilbert and Lynch, 2002).`,
    );
  // No detour on the map is faster than the direct link.
  const oneWayMillis = roundTripMicros(write.user, read.user) / 2_000;
  if (write.limitMillis + read.limitMillis >= oneWayMillis) return [];
  return conflict(
    indices,
    'Latency against consistency',
    `A write in ${writer} and a read in ${reader} straight after it take at most ${write.limitMillis + read.limitMillis} ms together. A message needs ${oneWayMillis} ms from ${writer} to ${reader}, so the read ends before it can learn of the write. This holds for every protocol, even without a failure.`,
  );
};

/** Lists the written arguments that apply to some requirements. With none, they may or may not be possible. */
export const findConflicts = (
  requirements: readonly DesignRequirement[],
): readonly RequirementConflict[] => {
  const [writes, reads] = [demandsOf(requirements, 'write'), demandsOf(requirements, 'read')];
  const all = requirements.flatMap((each, index) =>
    writes.flatMap((write) => {
      if (forbidsRegionLoss(each)) return findDistanceConflict(write, index);
      return each.kind === 'fresh-reads'
        ? reads.flatMap((read) => findReadConflict(write, read, each, index))
        : [];
    }),
  );
  return all.filter(
    ({ indices }, index) =>
      all.findIndex((each) => each.indices.join() === indices.join()) === index,
  );
};

/** Returns the argument that needs exactly the picked requirements, if there is one. */
export const findConflict = (
  requirements: readonly DesignRequirement[],
  picked: readonly number[],
): RequirementConflict | undefined =>
  findConflicts(requirements).find(
    ({ indices }) =>
      indices.length === new Set(picked).size && indices.every((index) => picked.includes(index)),
  );

/** A time that the distances alone impose on an objective, with its proof. */
interface LowerBound {
  readonly millis: number;
  readonly argument: string;
}

const boundWrite = (user: WorldRegion): LowerBound => {
  const millis = nearestTripMillis(user);
  return {
    millis,
    argument: `No design can beat ${millis} ms. To survive the loss of ${formatRegion(user)}, a write there must wait for another region, and the shortest round trip takes that long.`,
  };
};

/** With bounded clock skew, a write could instead wait out its one-way journey, so the argument states that condition. */
const boundRead = (user: WorldRegion, write: Demand): LowerBound | [] => {
  const reachable = WORLD_REGIONS.filter(
    (region) => roundTripMicros(write.user, region) <= 1_000 * write.limitMillis,
  );
  if (reachable.includes(user)) return [];
  const millis = Math.min(...reachable.map((region) => roundTripMicros(user, region))) / 1_000;
  const [writer, reader] = [formatRegion(write.user), formatRegion(user)];
  return {
    millis,
    argument: `If links can be slow, no design can beat ${millis} ms without relying on clocks. A write in ${writer} has ${write.limitMillis} ms, so it cannot wait ${roundTripMicros(write.user, user) / 1_000} ms for ${reader}. A fresh read in ${reader} must therefore ask a region that the write can wait for, and the nearest is ${millis} ms away.`,
  };
};

/** Returns the greatest lower bound that the distances prove for an objective, if they prove any. */
export const findLowerBound = (
  requirements: readonly DesignRequirement[],
  { request, users }: Objective,
): LowerBound | undefined =>
  users
    .flatMap((user) => {
      if (request === 'write') return requirements.some(forbidsRegionLoss) ? boundWrite(user) : [];
      return requirements.some(({ kind }) => kind === 'fresh-reads')
        ? demandsOf(requirements, 'write').flatMap((write) => boundRead(user, write))
        : [];
    })
    .sort((a, b) => b.millis - a.millis)[0];

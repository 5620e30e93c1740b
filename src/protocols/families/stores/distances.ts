import {
  formatRegion,
  type NodeId,
  type OperationRecord,
  type RegionPlacement,
} from '../../../kit/internal.ts';

/** Five servers on three continents. */
export const AROUND_THE_WORLD: RegionPlacement = {
  n1: 'virginia',
  n2: 'california',
  n3: 'tokyo',
  n4: 'pune',
  n5: 'dublin',
  c1: 'virginia',
  c2: 'tokyo',
};

/** Names the region of a server: `Tokyo`. */
export const locate = (placement: RegionPlacement, id: NodeId): string =>
  formatRegion(placement[id] ?? id);

/** Returns how long a completed request took, in whole milliseconds as on its client's card. */
export const millisOf = ({ completedAtMicros, invokedAtMicros }: OperationRecord): number =>
  Math.round(((completedAtMicros ?? invokedAtMicros) - invokedAtMicros) / 1_000);

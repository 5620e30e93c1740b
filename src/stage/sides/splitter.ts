import {
  type ClusterMembers,
  type CutLinks,
  cachedTopologyLinks,
  clusterMembersOf,
  connectedComponents,
  cutLinksOf,
  type NetworkComponent,
} from '../../narration/cluster.ts';
import { clientsReachingAllSides } from '../../session/network/change-side.ts';
import {
  cutsAfterPartition,
  presetPartitionSideOf,
} from '../../session/network/create-partition.ts';
import type { Session } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { layoutTwoSides, type TwoSidedLayout, type TwoSidedLayoutRequest } from './split-stage.ts';

/** The wait before each layout is computed. It lets the menu paint first, and keeps the page responsive in between. */
const PAUSE_MILLIS = 50;

/** Lays out a partition as two rectangles, or returns null if the servers keep their usual positions. */
export type PartitionLayoutFunction = (
  members: ClusterMembers,
  cuts: CutLinks,
  parts: readonly NetworkComponent[],
) => TwoSidedLayout | null;

/** Returns a memoized `layoutTwoSides` for the partitions of one layout. */
export const memoizePartitionLayout = (
  request: Omit<TwoSidedLayoutRequest, 'parts' | 'bridging'>,
): PartitionLayoutFunction => {
  const cache = new Map<string, TwoSidedLayout | null>();
  return (members, cuts, parts) => {
    const bridging = clientsReachingAllSides(members, cuts, parts);
    const key = JSON.stringify([parts, bridging]);
    if (!cache.has(key)) cache.set(key, layoutTwoSides({ ...request, parts, bridging }));
    return cache.get(key) ?? null;
  };
};

/**
 * Precomputes the layouts of the partitions that a menu offers while the user reads it, so that a click is fast.
 * Returns a function that cancels this.
 */
export const precomputePartitionLayouts = (
  session: Session,
  split: PartitionLayoutFunction,
): (() => void) => {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const prepare = ([servers, ...rest]: readonly (readonly NodeId[])[]): void => {
    const { run } = session.store.getState();
    if (run === null || servers === undefined) return;
    const members = clusterMembersOf(run.world);
    const cuts = cutsAfterPartition(
      members,
      cutLinksOf(run.world, members),
      presetPartitionSideOf(servers, session),
    );
    split(
      members,
      cuts,
      connectedComponents(members, cuts, cachedTopologyLinks(run, members.servers)),
    );
    timer = setTimeout(prepare, PAUSE_MILLIS, rest);
  };
  const cancel = (): void => clearTimeout(timer);
  const stops = [
    cancel,
    session.store.subscribe(({ tree }, before) => tree !== before.tree && cancel()),
    session.offeredPartitions.subscribe((offered) => {
      cancel();
      timer = setTimeout(prepare, PAUSE_MILLIS, offered);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
};

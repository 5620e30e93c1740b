import { useMemo } from 'react';
import {
  type ClusterMembers,
  type CutLinks,
  connectedComponents,
  undirectedLinksOf,
} from '../../narration/cluster.ts';
import {
  cutsAfterPartition,
  parseServerNumbers,
  withAdjacentClients,
} from '../../session/network/create-partition.ts';
import { type SessionState, useContextSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { StageLayout } from '../layout/layout.ts';
import { nodesOnSmallerSide, partitionLineAlong } from '../partitions/slicing.ts';
import type { StageDragState } from '../pointer/gesture.ts';
import { type SideStatus, sideStatus } from '../stage-view.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { useDeepStableValue } from './use-deep-stable-value.ts';
import type { StageNodesAndSides } from './use-stage-nodes.ts';
import { useZoneModule } from './use-zone-module.ts';

/** Returns each side's availability if exactly these links were cut. */
const sideStatusesWith = (
  state: SessionState,
  members: ClusterMembers,
  cuts: CutLinks,
): readonly SideStatus[] => {
  const view = stageViewModelOf(state);
  const world = state.run?.world;
  if (view === null || world === undefined) return [];
  const stateIfLive = (id: NodeId): NodeState | null => {
    const node = world.node(id);
    return node.status === 'up' ? node.state : null;
  };
  return connectedComponents(members, cuts, view.links).map((part) =>
    sideStatus(
      part,
      members.servers.length,
      stateIfLive,
      underRules(view.protocol, state.run?.scenario, view.summary.keys, world.nowMicros),
      cuts,
    ),
  );
};

/**
 * Returns the line that the user is drawing, the links that it would cut, and the nodes that the line or the typed node
 * numbers would cut off.
 */
const useDrawnSide = (
  members: ClusterMembers,
  layout: StageLayout,
  gesture: StageDragState | null,
) => {
  const session = useContextSession();
  const { size } = layout;
  const line = gesture?.kind === 'slice' ? gesture.line : null;
  const zoneFunctions = useZoneModule();
  const crossed = (line && zoneFunctions?.linksCrossedByStroke(session, layout, line)) ?? null;
  const isStroke = crossed !== null;
  const slice = useMemo(
    () => (line === null || isStroke ? null : partitionLineAlong(line, size)),
    [line, isStroke, size],
  );
  const typed = useSession((state) => (state.slicing ? state.sideTyped : ''));
  const side = useMemo(() => {
    if (slice !== null) return nodesOnSmallerSide(slice, members.servers, layout.points);
    const servers = new Set(parseServerNumbers(typed, members.servers));
    return servers.size === 0 ? null : withAdjacentClients(servers, session);
  }, [slice, typed, members, layout, session]);
  if (line && crossed) return { side, slice, stroke: { line, links: crossed } };
  if (slice === null || side === null) return { side, slice, stroke: null };
  const links = undirectedLinksOf(members).filter(([from, to]) => side.has(from) !== side.has(to));
  return { side, slice, stroke: { line: slice.line, links } };
};

/** Returns the sides that the stage shows: the network's, or those of the partition that the user is choosing. */
export const usePreviewedPartitionSides = (
  { cuts, members, sideStatuses }: Pick<StageNodesAndSides, 'cuts' | 'members' | 'sideStatuses'>,
  layout: StageLayout,
  gesture: StageDragState | null,
) => {
  const session = useContextSession();
  const { side, slice, stroke } = useDrawnSide(members, layout, gesture);
  const preview = useMemo(
    () =>
      side === null
        ? null
        : sideStatusesWith(
            session.store.getState(),
            members,
            cutsAfterPartition(members, cuts, side),
          ),
    [side, members, cuts, session],
  );
  // A role play is about one step, so it does not show whether an unpartitioned cluster is available.
  const isUnmarked =
    useSession(({ viewpoint }) => viewpoint !== undefined) && sideStatuses.length === 1;
  const shown = useMemo(
    () =>
      preview ??
      (isUnmarked ? sideStatuses.map((each) => ({ ...each, able: true })) : sideStatuses),
    [preview, isUnmarked, sideStatuses],
  );
  const parts = useDeepStableValue(shown.map(({ part }) => part));
  return { isPreview: side !== null, sideStatuses: shown, parts, slice, stroke };
};

/** The sides that the stage shows. */
export type PreviewedPartitionSides = ReturnType<typeof usePreviewedPartitionSides>;

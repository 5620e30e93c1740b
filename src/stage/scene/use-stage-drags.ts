import { type RefObject, useEffect, useMemo } from 'react';
import { isFreePlay } from '../../protocols/free-play.ts';
import { partitionNodes, sideWithShareOfClients } from '../../session/network/create-partition.ts';
import type { Session } from '../../session/store.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import type { Camera } from '../../session/view/camera.ts';
import { clampCamera, screenToStage } from '../../session/view/camera.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { StageBounds } from '../layout/arrange-stage.ts';
import { largestFittingMetrics } from '../layout/fitting-metrics.ts';
import type { Point, Size } from '../layout/geometry.ts';
import {
  applyCamera,
  areaForStoredPositions,
  layoutStage,
  nodeAt,
  type StageLayout,
  toStageFraction,
  withNodeMovedTo,
} from '../layout/layout.ts';
import { nodesOnSmallerSide, partitionLineAlong } from '../partitions/slicing.ts';
import type { StageDragState } from '../pointer/gesture.ts';
import { useCamera } from '../pointer/use-camera.ts';
import { useGestures } from '../pointer/use-gestures.ts';
import type { LazyRegionModule } from '../regions/region-code.ts';
import type { StageNodePositions } from './use-node-positions.ts';
import type { StageNodesAndSides } from './use-stage-nodes.ts';
import { type LazyZoneModule, useZoneModule } from './use-zone-module.ts';

const shareOf = (camera: Camera, size: Size, { x, y }: Point): Point =>
  screenToStage(camera, { x: x / size.width, y: y / size.height });

/** Converts a point on screen to a scenario position. */
const positionOf = (camera: Camera, frame: StageBounds, point: Point): Point => {
  const { covered, size } = frame;
  const share = shareOf(camera, size, point);
  const place = { x: share.x * size.width, y: share.y * size.height };
  return toStageFraction(place, areaForStoredPositions(frame, covered));
};

/** Moves a dropped node to the other side of a partition, or else to where it was dropped. */
const dropNode = (
  session: Session,
  { areas, frame, whole }: Pick<StageNodePositions, 'areas' | 'frame' | 'whole'>,
  zoneFunctions: LazyZoneModule | null,
  id: NodeId,
  to: Point,
): void => {
  const { camera, run } = session.store.getState();
  if (areas && zoneFunctions && run) {
    const destination = zoneFunctions.partitionSideAtPoint(areas, to, whole.clients.has(id));
    const changes = zoneFunctions.interventionsToChangeSide(run, id, destination);
    if (changes.length > 0) session.interveneAll(changes);
    else session.announce(`Drag ${id} across the gap to move it to the other side.`);
    return;
  }
  const { x, y } = positionOf(camera, frame, to);
  session.moveNode(id, x, y);
};

/** Partitions the network along a drawn line. */
const partitionAlong = (
  session: Session,
  servers: readonly NodeId[],
  { points, size }: StageLayout,
  drawn: readonly Point[],
): void => {
  const slice = partitionLineAlong(drawn, size);
  const side = slice && nodesOnSmallerSide(slice, servers, points);
  if (side === null) {
    session.announce('Every node is on one side of that line. Draw it between them.');
    return;
  }
  const { camera } = session.store.getState();
  const run = session.playback.theRun();
  // Share the clients between the sides only in free play. A story or a challenge may ask for exactly the sides that
  // were drawn.
  const isFree = isFreePlay(run.scenario) && !session.limits;
  if (partitionNodes(isFree ? sideWithShareOfClients(run, side) : side, session))
    session.rememberSlice(drawn.map((point) => shareOf(camera, size, point)));
  session.setSlicing(false);
};

/** Handles dragging a node, drawing a partition and moving the camera. */
export const useStageDrags = (
  svg: RefObject<SVGSVGElement | null>,
  layoutRef: RefObject<StageLayout | null>,
  servers: readonly NodeId[],
  places: Pick<StageNodePositions, 'areas' | 'boxes' | 'frame' | 'whole'>,
  regionCode?: LazyRegionModule,
) => {
  const session = useContextSession();
  const zoneFunctions = useZoneModule();
  const { gesture, handlers, giveUp } = useGestures(svg, {
    faceAt: (point) => layoutRef.current && nodeAt(layoutRef.current, point),
    onMoved(id, to) {
      if (places.boxes) regionCode?.handleNodeDropInRegion(session, places.boxes, id, to);
      else dropNode(session, places, zoneFunctions, id, to);
    },
    onSliced(drawn) {
      const layout = layoutRef.current;
      const crossed = layout && zoneFunctions?.linksCrossedByStroke(session, layout, drawn);
      if (crossed) zoneFunctions?.cutLinks(session, crossed);
      else if (layout) partitionAlong(session, servers, layout, drawn);
    },
  });
  return { gesture, handlers: { ...handlers, ...useCamera(svg, places.frame.size, giveUp) } };
};

/**
 * Returns the layout after zooming and panning, including any node that is being dragged. `isCarried` is true if that
 * node only follows the pointer, without a new layout, as among a partition's rectangles or the regions' boxes.
 */
export const useLayoutThroughCamera = (
  { members, positions }: Pick<StageNodesAndSides, 'members' | 'positions'>,
  {
    boxes,
    frame,
    plan,
    split,
    whole,
  }: Pick<StageNodePositions, 'boxes' | 'frame' | 'plan' | 'split' | 'whole'>,
  gesture: StageDragState | null,
): { readonly layout: StageLayout; readonly isCarried: boolean } => {
  const camera = useSession((state) => state.camera);
  const { size } = frame;
  const metrics = useMemo(
    () =>
      camera.scale === 1
        ? whole.metrics
        : largestFittingMetrics(
            () => members.servers.flatMap((id) => whole.points.get(id) ?? []),
            camera.scale,
            size,
            whole.metrics,
          ),
    [whole, members, size, camera.scale],
  );
  const held = gesture?.kind === 'move' ? gesture : null;
  const standing = useMemo(() => {
    if (held === null || split !== null || whole.isBoxed) return whole;
    const { x, y } = positionOf(camera, frame, held.to);
    return layoutStage(plan, { ...positions, [held.node]: [x, y] }, frame.covered);
  }, [whole, split, plan, positions, held, camera, frame]);
  const carried = (split ?? boxes) && held;
  const layout = useMemo(() => {
    const seen = camera.scale === 1 ? standing : applyCamera(standing, metrics, camera);
    return carried ? withNodeMovedTo(seen, carried.node, carried.to) : seen;
  }, [standing, metrics, camera, carried]);
  return { layout, isCarried: Boolean(carried) };
};

/** Pans to a node that is selected while off screen, for example with the arrow keys. */
export const usePanToSelectedNode = (layout: RefObject<StageLayout | null>): void => {
  const session = useContextSession();
  const selected = useSession(({ selection }) =>
    selection?.kind === 'node' ? selection.id : null,
  );
  useEffect(() => {
    const { camera } = session.store.getState();
    const { size, points } = layout.current ?? {};
    const point = selected === null ? undefined : points?.get(selected);
    if (camera.scale === 1 || size === undefined || point === undefined) return;
    const seen = { x: point.x / size.width, y: point.y / size.height };
    const isSeen = seen.x > 0.04 && seen.x < 0.96 && seen.y > 0.04 && seen.y < 0.96;
    if (!isSeen) session.lookAt(clampCamera({ ...camera, ...screenToStage(camera, seen) }));
  }, [session, selected, layout]);
};

import { type RefObject, useLayoutEffect, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useSession } from '../session/store.ts';
import type { NodeId } from '../sim/data/identifiers.ts';
import type { Size } from './layout/geometry.ts';
import type { StageLayout } from './layout/layout.ts';
import { linkSegments, linksDrawnWhenIdle } from './links/link-lines.ts';
import type { LazyRegionModule } from './regions/region-code.ts';
import { useRegionBoxes, useStageBounds } from './scene/use-frame.ts';
import { useNodePositions } from './scene/use-node-positions.ts';
import {
  useBackgroundBehindNode,
  usePartitionBackgrounds,
} from './scene/use-partition-backgrounds.ts';
import { usePreviewedPartitionSides } from './scene/use-previewed-partition-sides.ts';
import { useObstacles, useSideLabels } from './scene/use-side-labels.ts';
import {
  useLayoutThroughCamera,
  usePanToSelectedNode,
  useStageDrags,
} from './scene/use-stage-drags.ts';
import { drawnClients, useStageNodes } from './scene/use-stage-nodes.ts';
import { useBoxesOfDrawnText, useOverlays, useTextBoundingBoxes } from './scene/use-texts.ts';
import { useLayoutTransition } from './sides/use-layout-transition.ts';
import { useStageViewModel } from './use-stage.ts';

/** Computes the stage's layout, including the preview of a drag in progress. */
export const useSceneLayout = (
  svg: RefObject<SVGSVGElement | null>,
  pixels: Size,
  head: Size | null,
  showsClients: boolean,
  seating?: readonly NodeId[],
  regionCode?: LazyRegionModule,
) => {
  // Choose the nodes to draw, and compute their positions.
  const cast = useStageNodes(showsClients, seating, regionCode);
  const { cuts, homes, members } = cast;
  const ringFrame = useStageBounds(pixels, head !== null, cast, regionCode !== undefined);
  const { boxes, regionMarks } = useRegionBoxes(cast, ringFrame, regionCode);
  const places = useNodePositions(cast, ringFrame, boxes);

  // Apply the camera's zoom and pan, and any drag in progress, to those positions.
  const layoutRef = useRef<StageLayout | null>(null);
  const { gesture, handlers } = useStageDrags(svg, layoutRef, members.servers, places, regionCode);
  const { isCarried, layout } = useLayoutThroughCamera(cast, places, gesture);
  layoutRef.current = layout;
  usePanToSelectedNode(layoutRef);

  // Compute the coloured zones of a partition's sides, and route the links around them.
  const preview = usePreviewedPartitionSides(cast, layout, gesture);
  const { boundaries, grounds, routed, ways } = usePartitionBackgrounds(
    layout,
    homes,
    places,
    preview,
  );
  // When the partition changes, nodes glide (animate) to their new positions. A node that is being dragged follows the
  // pointer instead.
  const gliding = useLayoutTransition(svg, routed, isCarried ? null : JSON.stringify(cast.parts));
  const movingWays = useMemo(() => ({ ...ways, glide: gliding.glide }), [ways, gliding.glide]);
  const existing = useStageViewModel((view) => view.links) ?? null;
  const links = useMemo(
    () => linkSegments(linksDrawnWhenIdle(members.servers, existing) ?? [], layout),
    [members, existing, layout],
  );

  // Place the overlays and labels. Each avoids the ones that were placed before it.
  const { buttons, buttonsCorner, hidesSomething, over } = useOverlays(pixels, head, places);
  const tightBoxes = useTextBoundingBoxes(layout, routed, cast.regions, over, regionMarks);
  const written = useBoxesOfDrawnText(layout, tightBoxes, buttons, Boolean(boxes));
  const sideLabels = useSideLabels(layout, places, preview, grounds, written, regionCode);

  const scene = {
    ...sideLabels,
    ...useObstacles(layout, written, sideLabels.labels, boundaries),
    members,
    clients: useSession(useShallow(drawnClients)).filter((id) => layout.clients.has(id)),
    cuts,
    sideStatuses: preview.sideStatuses,
    layout: routed,
    unsplit: places.unsplit,
    layoutRef,
    homes,
    boxes: boxes && regionMarks && { regions: boxes.regions, marks: regionMarks },
    outlinesRegions: places.frame.isPositioned === true && grounds === null,
    handlers,
    hidesSomething,
    buttonsCorner,
    size: places.frame.size,
    scale: places.frame.scale,
    groundOf: useBackgroundBehindNode(preview.sideStatuses, regionMarks),
    slice: preview.stroke,
    isPreview: preview.isPreview,
    grounds,
    boundaries,
    links,
    tightBoxes,
    ways,
    movingWays,
  };
  // The first paint after a partition changes only the coloured backgrounds of the sides. Everything else keeps the
  // previous scene, and is redrawn once, when the nodes begin to glide to their new positions.
  const last = useRef(scene);
  const shown = gliding.isGliding && gliding.glide === null ? last.current : scene;
  useLayoutEffect(() => {
    last.current = shown;
  });
  return {
    ...shown,
    gliding,
    zones: { grounds, sideStatuses: scene.sideStatuses, size: scene.size },
  };
};

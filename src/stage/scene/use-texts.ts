import { useMemo } from 'react';
import { useSession } from '../../session/store.ts';
import { pillBox } from '../labels/pill-box.ts';
import { OVERLAY_MARGIN } from '../layout/arrange-stage.ts';
import type { Box, Size } from '../layout/geometry.ts';
import { obstaclesOf, type StageLayout } from '../layout/layout.ts';
import { type TextWidths, textBoxesOf, textWidthsOf } from '../layout/text-boxes.ts';
import { awaitedRoleOf } from '../links/next-request.ts';
import { cornerBox, emptiestCorner } from '../pointer/zoom-corner.ts';
import type { RegionMarks } from '../regions/region-marks.ts';
import { stageViewOf, useStageView } from '../use-stage.ts';
import type { Cast } from './use-cast.ts';
import type { Places } from './use-places.ts';
import { useZoneFunctions } from './use-zone-functions.ts';

/** Returns the box of the overlay at the upper right, if there is one, in stage units. */
const overBoxes = (pixels: Size, head: Size | null, scale: number): readonly Box[] => {
  if (head === null) return [];
  const [left, top] = [pixels.width - head.width - OVERLAY_MARGIN, OVERLAY_MARGIN];
  const [right, bottom] = [left + head.width, top + head.height];
  return [{ left: left / scale, top: top / scale, right: right / scale, bottom: bottom / scale }];
};

/** Returns what lies over the stage: its overlay, and the zoom buttons in their corner. */
export const useOverlays = (
  pixels: Size,
  head: Size | null,
  { frame: { scale, size }, split, whole }: Pick<Places, 'frame' | 'split' | 'whole'>,
) => {
  const isZoomed = useSession(({ camera }) => camera.scale > 1);
  const over = useMemo(() => overBoxes(pixels, head, scale), [pixels, head, scale]);
  const buttonsCorner = useMemo(
    () =>
      emptiestCorner(
        [...over, ...over, ...obstaclesOf(whole), ...(whole.reserved ?? [])],
        size,
        scale,
      ),
    [over, whole, size, scale],
  );
  // Zooming reveals nothing on a stage split into two rectangles. Those always show their rows, and their corners hold
  // the headings.
  const hidesSomething = split === null && !['full', 'compact'].includes(whole.metrics.detail);
  const buttons = useMemo(
    // One zoom button if zooming would reveal more, and all of them once zoomed in.
    () =>
      isZoomed || hidesSomething
        ? [cornerBox(buttonsCorner, size, isZoomed ? undefined : 1, scale)]
        : [],
    [isZoomed, hidesSomething, buttonsCorner, size, scale],
  );
  return { buttons, buttonsCorner, hidesSomething, over };
};

/** Returns the boxes of the texts around the nodes and of the overlay. `routed` is the layout with its links' detours. */
export const useTightBoxes = (
  layout: StageLayout,
  routed: StageLayout,
  regions: Cast['regions'],
  over: readonly Box[],
  regionMarks: RegionMarks | null,
): readonly Box[] => {
  // Serialised, so that labels are placed again only when a width changes.
  const widths = useSession((state) => {
    const view = stageViewOf(state);
    return JSON.stringify(
      view ? textWidthsOf(view, routed, (id) => awaitedRoleOf(state, id), regions) : {},
    );
  });
  return useMemo(
    () => [
      ...textBoxesOf(layout, JSON.parse(widths) as TextWidths),
      ...over,
      ...(regionMarks?.texts ?? []),
    ],
    [layout, widths, over, regionMarks],
  );
};

/**
 * Returns the boxes of everything that is placed before the sides' labels: the zoom buttons, the nodes' text and a hash
 * ring's key label. If regions are drawn as boxes, the ring has no label.
 */
export const useWritten = (
  layout: StageLayout,
  tightBoxes: readonly Box[],
  buttons: readonly Box[],
  isBoxed: boolean,
): readonly Box[] => {
  const zoneFunctions = useZoneFunctions();
  const ring = useStageView(({ topology }) =>
    topology?.kind === 'ring' && !isBoxed ? topology : null,
  );
  return useMemo(() => {
    const arc = ring && zoneFunctions?.ringGeometry(ring, layout, tightBoxes)?.arc;
    return [
      ...buttons,
      ...tightBoxes,
      ...(arc?.labelPoint ? [pillBox(arc.labelPoint, arc.label)] : []),
    ];
  }, [zoneFunctions, ring, layout, buttons, tightBoxes]);
};

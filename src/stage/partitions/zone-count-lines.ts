import { QUORUM_COUNT_LINE_SIZE } from '../layout/count-lines.ts';
import { boxAt, placeLabelInZone } from '../layout/free-space.ts';
import type { Box } from '../layout/geometry.ts';
import { obstaclesOf, type StageLayout } from '../layout/layout.ts';
import { STATUS_HEIGHT } from '../sides/headings.ts';
import { type PartitionZones, zoneOutlinesOf } from './boundaries.ts';

const WIDTHS = [340, QUORUM_COUNT_LINE_SIZE.width, 190];
const MARGIN = 8;

/**
 * Reserves a line for quorum counts in each irregular zone of a partition, below the room for that side's status. The
 * result depends only on the layout, so a count stays put while rows and statuses change. A crowded zone gets no line.
 */
export const zoneQuorumCountLines = (
  layout: StageLayout,
  zones: PartitionZones,
  overlays: readonly Box[],
): readonly (readonly Box[])[] => {
  const taken = [...overlays, ...obstaclesOf(layout)];
  return Array.from({ length: zones.outlines.size }, (_, side) => {
    for (const width of WIDTHS) {
      const block = { width, height: STATUS_HEIGHT + 2 * MARGIN + QUORUM_COUNT_LINE_SIZE.height };
      const corner = placeLabelInZone(
        zoneOutlinesOf(zones, side, layout.size),
        block,
        taken,
        layout.size,
        MARGIN,
      );
      if (corner === null) continue;
      const box = boxAt(corner, block);
      return [{ ...box, left: box.left + MARGIN, top: box.bottom - QUORUM_COUNT_LINE_SIZE.height }];
    }
    return [];
  });
};

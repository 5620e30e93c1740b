import { useMemo } from 'react';
import { useSession } from '../../session/store.ts';
import { type Box, boxesAlong } from '../layout/geometry.ts';
import { obstaclesOf, type StageLayout } from '../layout/layout.ts';
import { linksWithinPartitionSides } from '../links/link-lines.ts';
import type { PartitionZones, ZoneBoundary } from '../partitions/boundaries.ts';
import type { LazyRegionModule } from '../regions/region-code.ts';
import type { StageNodePositions } from './use-node-positions.ts';
import type { PreviewedPartitionSides } from './use-previewed-partition-sides.ts';
import { useZoneModule } from './use-zone-module.ts';

/** A card's clearance from a boundary, in stage units. */
const BOUNDARY_CLEARANCE = 7;

/**
 * Returns the status label of each side of a partition and the lines for its quorum counts, clear of the boxes in
 * `drawn`.
 */
export const useSideLabels = (
  layout: StageLayout,
  { boxes, frame, split }: Pick<StageNodePositions, 'boxes' | 'frame' | 'split'>,
  {
    isPreview,
    sideStatuses: shown,
    parts,
  }: Pick<PreviewedPartitionSides, 'isPreview' | 'sideStatuses' | 'parts'>,
  grounds: PartitionZones | null,
  drawn: readonly Box[],
  regionCode?: LazyRegionModule,
) => {
  const zoneFunctions = useZoneModule();
  const isZoomed = useSession(({ camera }) => camera.scale > 1);
  const { overlays, size } = frame;
  const headings = isPreview || isZoomed ? undefined : (boxes ?? split)?.headings;
  const countLines = useMemo(() => {
    if (headings) return headings.map(({ counts }) => counts);
    if (grounds === null || frame.countLines.length === 0) return [frame.countLines];
    return zoneFunctions?.zoneQuorumCountLines(layout, grounds, overlays) ?? [];
  }, [zoneFunctions, headings, grounds, frame, layout, overlays]);
  const labels = useMemo(() => {
    if (boxes && regionCode && headings)
      return regionCode.labelRegionBoxes(boxes.regions, headings, shown);
    if (zoneFunctions === null) return [];
    if (headings) return zoneFunctions.labelSideHeadings(headings, shown);
    const lines = countLines.flat();
    const inTheWay = {
      boxes: [...obstaclesOf(layout), ...drawn, ...lines],
      tightBoxes: [...drawn, ...lines],
      links: linksWithinPartitionSides(parts, layout),
    };
    return zoneFunctions.placeZoneLabels(shown, grounds, inTheWay, size);
  }, [
    zoneFunctions,
    regionCode,
    boxes,
    headings,
    countLines,
    shown,
    grounds,
    drawn,
    parts,
    layout,
    size,
  ]);
  const labelledSides = useMemo(
    () =>
      parts.map(({ servers }, index) => ({
        servers,
        zone: grounds?.outlines.get(index),
        countLines: countLines[index] ?? [],
      })),
    [parts, grounds, countLines],
  );
  return { labelledSides, labels };
};

/**
 * Returns the boxes that later annotations must avoid. `texts` has only what is drawn, `labelObstacles` adds the room
 * that nodes reserve, and `cardObstacles` also adds a partition's boundaries.
 */
export const useObstacles = (
  layout: StageLayout,
  drawn: readonly Box[],
  labels: ReturnType<typeof useSideLabels>['labels'],
  boundaries: readonly ZoneBoundary[],
) => {
  const { labelObstacles, texts } = useMemo(() => {
    const written = labels.flatMap((label) => label?.box ?? []);
    return {
      labelObstacles: [...obstaclesOf(layout), ...drawn, ...written, ...(layout.reserved ?? [])],
      texts: [...drawn, ...written],
    };
  }, [drawn, labels, layout]);
  const cardObstacles = useMemo(
    () => [
      ...labelObstacles,
      ...boundaries.flatMap(({ line }) => boxesAlong(line, BOUNDARY_CLEARANCE)),
    ],
    [labelObstacles, boundaries],
  );
  return { cardObstacles, labelObstacles, texts };
};

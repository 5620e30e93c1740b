import {
  type Box,
  distance,
  firstIntersection,
  type MessageLane,
  type Point,
  type Size,
} from '../layout/geometry.ts';
import { laneX, laneY } from '../links/lanes.ts';

/**
 * A closed outline of a zone (the area of the stage that belongs to one side of a partition). A zone can have several,
 * including holes.
 */
export type ZoneOutline = readonly Point[];

/** The line between two zones. */
export interface ZoneBoundary {
  readonly groups: readonly [number, number];
  readonly line: readonly Point[];
}

/** The area of the stage that belongs to each side of a partition, and the boundaries between them. */
export interface PartitionZones {
  /** Set if the zones are rectangles with a gap between them. */
  readonly areas?: readonly Box[];
  readonly outlines: ReadonlyMap<number, readonly ZoneOutline[]>;
  readonly boundaries: readonly ZoneBoundary[];
}

const SHARE_SAMPLES = 32;

/** Returns the fraction of a lane at which it first crosses a boundary, or null. */
export const laneFractionAtBoundary = (
  lane: MessageLane,
  boundaries: readonly ZoneBoundary[],
): number | null => {
  if (boundaries.length === 0) return null;
  let from = lane.start;
  const samples = lane.via === undefined ? SHARE_SAMPLES : lane.via.length - 1;
  for (let sample = 1; sample <= samples; sample++) {
    const share = sample / samples;
    const to = { x: laneX(lane, share), y: laneY(lane, share) };
    const step = distance(from, to);
    for (const { line } of boundaries) {
      const found = firstIntersection(from, to, line);
      if (found === null) continue;
      return share - (1 - (step === 0 ? 1 : distance(from, found) / step)) / samples;
    }
    from = to;
  }
  return null;
};

const wholeStage = ({ width, height }: Size): readonly ZoneOutline[] => [
  [
    { x: 0, y: 0 },
    { x: width, y: 0 },
    { x: width, y: height },
    { x: 0, y: height },
  ],
];

/** Returns the outlines of the zone with the given index, or of the whole stage if there is no partition. */
export const zoneOutlinesOf = (
  grounds: PartitionZones | null,
  place: number,
  size: Size,
): readonly ZoneOutline[] =>
  grounds === null ? wholeStage(size) : (grounds.outlines.get(place) ?? []);

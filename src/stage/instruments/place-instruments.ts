import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Box, distance, distanceToBox, type Size } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { pointAt } from '../quorums/outline.ts';
import { boxBeyond, centreOf, centroidOf, isFree } from '../quorums/place-label.ts';
import type { Reading } from './readings.ts';

/** The sizes to try. Only a clock's first two have room for its label. */
const SIZES: Readonly<Record<Reading['kind'], readonly Size[]>> = {
  clock: [
    { width: 80, height: 74 },
    { width: 80, height: 56 },
    { width: 30, height: 30 },
  ],
  lock: [
    { width: 32, height: 32 },
    { width: 22, height: 22 },
  ],
};
/** The gaps from the disc to try. */
const GAPS = [5, 16];
const DIRECTIONS = 24;
/** The turns away from the outward direction, smallest first. */
const TURNS = Array.from(
  { length: DIRECTIONS },
  (_, index) => ((index % 2 === 0 ? 1 : -1) * Math.ceil(index / 2) * 2 * Math.PI) / DIRECTIONS,
);

/** Places each server's instrument against its disc, as far outside the cluster as the text leaves room. */
export const placeInstruments = (
  wanted: readonly Pick<Reading, 'id' | 'kind'>[],
  { clients, metrics: { radius }, points, reserved = [], size }: StageLayout,
  texts: readonly Box[],
): ReadonlyMap<NodeId, Box> => {
  const servers = [...points].flatMap(([id, point]) => (clients.has(id) ? [] : point));
  const middle = centroidOf(servers);
  const placed = new Map<NodeId, Box>();
  for (const { id, kind } of wanted) {
    const centre = points.get(id);
    if (centre === undefined) continue;
    const outwards = Math.atan2(centre.y - middle.y, centre.x - middle.x);
    const taken = [
      ...texts.filter((box) => distance(centreOf(box), centre) > 1),
      ...reserved,
      ...placed.values(),
    ];
    const isOwn = (box: Box): boolean =>
      servers.every((point) => distanceToBox(point, box) >= distanceToBox(centre, box));
    const box = SIZES[kind]
      .flatMap((extent) =>
        TURNS.flatMap((turn) =>
          GAPS.map((gap) =>
            boxBeyond(pointAt(centre, radius + gap, outwards + turn), outwards + turn, extent),
          ),
        ),
      )
      .find((each) => isFree(each, taken, size) && isOwn(each));
    if (box !== undefined) placed.set(id, box);
  }
  return placed;
};

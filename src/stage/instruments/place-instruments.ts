import type { NodeId } from '../../sim/data/identifiers.ts';
import {
  type Box,
  distance,
  distanceToBox,
  type Segment,
  type Size,
  segmentMeetsBox,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { pointAtDistanceAndAngle } from '../quorums/outline.ts';
import { boxBeyondPoint, centreOf, centroidOf, isBoxUnobstructed } from '../quorums/place-label.ts';
import type { ClockOrLockReading } from './readings.ts';

/**
 * The box of an instrument (a clock or lock drawn beside a server), and the side of a clock's dial on which its label
 * goes.
 */
export interface ClockOrLockBox extends Box {
  readonly label: 'below' | 'left' | 'right' | undefined;
}

interface Form extends Size {
  readonly label?: 'below' | 'beside';
}

/** The sizes to try for each kind of instrument, best first. */
const FORMS: Readonly<Record<ClockOrLockReading['kind'], readonly Form[]>> = {
  clock: [
    { width: 80, height: 74, label: 'below' },
    { width: 80, height: 56, label: 'below' },
    { width: 118, height: 34, label: 'beside' },
    { width: 114, height: 30, label: 'beside' },
  ],
  lock: [{ width: 32, height: 32 }],
};
/** The size to use if none of `FORMS` fits. */
const SMALLEST: Readonly<Record<ClockOrLockReading['kind'], Form>> = {
  clock: { width: 30, height: 30 },
  lock: { width: 22, height: 22 },
};
/** An instrument plainly belongs to its server if every other server is this much further from it. */
const CLEAR_MARGIN = 24;
/** The gaps from the disc to try. */
const GAPS = [5, 16];
/** A last gap to try on a phone, where cards can hem a server in. It puts the instrument beyond the server's role. */
const FAR_GAP = 28;
const DIRECTIONS = 40;
/** The angles to try, relative to the direction away from the cluster's centre, smallest first. */
const TURNS = Array.from(
  { length: DIRECTIONS },
  (_, index) => ((index % 2 === 0 ? 1 : -1) * Math.ceil(index / 2) * 2 * Math.PI) / DIRECTIONS,
);

/** Places each server's instrument against its disc, and where there is room, off the links and away from other servers. */
export const placeClocksAndLocks = (
  wanted: readonly Pick<ClockOrLockReading, 'id' | 'kind'>[],
  { clients, isOnPhone, metrics: { radius }, points, reserved = [], size }: StageLayout,
  texts: readonly Box[],
  links: readonly Segment[],
): ReadonlyMap<NodeId, ClockOrLockBox> => {
  const servers = [...points].flatMap(([id, point]) => (clients.has(id) ? [] : point));
  const middle = centroidOf(servers);
  const placed = new Map<NodeId, ClockOrLockBox>();
  for (const { id, kind } of wanted) {
    const centre = points.get(id);
    if (centre === undefined) continue;
    const outwards = Math.atan2(centre.y - middle.y, centre.x - middle.x);
    const taken = [
      ...texts.filter((box) => distance(centreOf(box), centre) > 1),
      ...reserved,
      ...placed.values(),
    ];
    const isOwn = (box: Box, margin: number): boolean =>
      servers.every(
        (point) =>
          point === centre || distanceToBox(point, box) >= distanceToBox(centre, box) + margin,
      );
    const missesLinks = (box: Box): boolean =>
      !links.some(([from, to]) => segmentMeetsBox(from, to, box));
    const placesFor = (form: Form, gaps = GAPS): readonly ClockOrLockBox[] =>
      TURNS.flatMap((turn) =>
        gaps.map((gap): ClockOrLockBox => {
          const angle = outwards + turn;
          const outerSide = Math.cos(angle) < 0 ? 'left' : 'right';
          return {
            ...boxBeyondPoint(pointAtDistanceAndAngle(centre, radius + gap, angle), angle, form),
            label: form.label === 'beside' ? outerSide : form.label,
          };
        }),
      ).filter((box) => isBoxUnobstructed(box, taken, size) && isOwn(box, 0));
    const places = FORMS[kind].flatMap((form) => placesFor(form));
    const all = [...places, ...placesFor(SMALLEST[kind])];
    const box =
      places.find((each) => missesLinks(each) && isOwn(each, CLEAR_MARGIN)) ??
      all.find(missesLinks) ??
      all[0] ??
      (isOnPhone ? placesFor(SMALLEST[kind], [FAR_GAP])[0] : undefined);
    if (box !== undefined) placed.set(id, box);
  }
  return placed;
};

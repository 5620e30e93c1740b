import { clamp } from '../sim/data/arithmetic.ts';
import type { RingDiagram } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import {
  arrow,
  box,
  type FigurePoint,
  type FigureSize,
  type LaidOutDiagram,
  label,
  path,
  TRACK,
} from './shapes.ts';
import { FONT, textWidth } from './text.ts';

const POINT_HEIGHT = 24;
/** The room for captions outside the circle. */
const MARGIN = 32;
const SIDE_MARGIN = 66;
const MAX_RADIUS = 220;
const MIN_FLAT_RADIUS = 24;

/**
 * Returns each point's share of the way round. Points that would overlap are moved towards even spacing,
 * which keeps their order.
 */
const sharesOf = ({ points, size }: RingDiagram, minGap: number): readonly number[] => {
  const sorted = points.toSorted((a, b) => a.position - b.position);
  const first = sorted[0]?.position ?? 0;
  const narrowest = Math.min(
    ...sorted.map(({ position }, rank) => (sorted[rank + 1]?.position ?? first + size) - position),
  );
  const [gap, evenGap] = [narrowest / size, 1 / points.length];
  const weight =
    gap >= Math.min(minGap, evenGap) ? 0 : clamp((minGap - gap) / (evenGap - gap), 0, 1);
  return points.map(
    (point) =>
      (1 - weight) * (point.position / size) +
      weight * (first / size + sorted.indexOf(point) * evenGap),
  );
};

/** Returns the point at a distance from `from` in the direction of `to`. */
const towards = (from: FigurePoint, to: FigurePoint, distance: number): FigurePoint => {
  const share = distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
};

/** A circle or, in a low space, two half circles with straight lines between them. */
interface Track {
  readonly radius: number;
  readonly straight: number;
}

/** Flattens a circle that is too high for its space, if the width allows a track that is at least as long. */
const trackOf = (radius: number, space: FigureSize): Track => {
  const flat = Math.max(MIN_FLAT_RADIUS, space.height / 2 - MARGIN);
  const straight = Math.min(space.width - 2 * (flat + SIDE_MARGIN), 2 * Math.PI * (radius - flat));
  return flat < radius && straight >= Math.PI * (radius - flat)
    ? { radius: flat, straight }
    : { radius, straight: 0 };
};

/** Returns the place at a share of the way round a track, clockwise from the top, and the outward direction there. */
const stationAt = ({ radius, straight }: Track, centre: FigurePoint, share: number) => {
  const arc = Math.PI * radius;
  // The left half is the right half, turned about the centre.
  const sign = share % 1 < 0.5 ? 1 : -1;
  const along = ((2 * share) % 1) * (straight + arc);
  const angle = clamp(along - straight / 2, 0, arc) / radius;
  const out = { x: sign * Math.sin(angle), y: -sign * Math.cos(angle) };
  const offset = sign * Math.min(along, straight / 2, straight + arc - along);
  return { out, place: { x: centre.x + offset + radius * out.x, y: centre.y + radius * out.y } };
};

const outlineOf = ({ radius, straight }: Track, { x, y }: FigurePoint): string => {
  const turn = `a${radius} ${radius} 0 0 1 0`;
  return `M${x + straight / 2} ${y - radius}${turn} ${2 * radius}h${-straight}${turn} ${-2 * radius}Z`;
};

/** Lays out a ring of identifiers. Arrows curve through its inside, so that none hides behind a point. */
export const layoutRing = (ring: RingDiagram, space: FigureSize): LaidOutDiagram => {
  const width = Math.max(28, ...ring.points.map(({ text }) => textWidth(text, FONT.normal) + 10));
  const pitch = width + 6;
  const radius = Math.max(
    60,
    (ring.points.length * pitch) / (2 * Math.PI),
    Math.min(Math.min(space.width - 38, space.height) / 2 - MARGIN, MAX_RADIUS),
  );
  const shares = sharesOf(ring, pitch / (2 * Math.PI * radius));
  const track = trackOf(radius, space);
  const height = 2 * (track.radius + MARGIN);
  const size = { width: Math.max(space.width, height + track.straight + 38), height };
  const centre = { x: size.width / 2, y: height / 2 };
  const stations = shares.map((share) => stationAt(track, centre, share));
  const places = stations.map(({ place }) => place);
  const arrows = ring.arrows.flatMap(({ from, to, name, colour, isStrong }) => {
    const [start, end] = [places[from], places[to]];
    if (start === undefined || end === undefined || start === end) return [];
    const middle = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
    const hub = {
      ...centre,
      x: clamp(middle.x, centre.x - track.straight / 2, centre.x + track.straight / 2),
    };
    const control = towards(middle, hub, Math.min(44, radius / 2));
    const tip = towards(end, control, width / 2 + 1);
    const [tail, neck] = [towards(start, control, width / 2), towards(tip, control, 6)];
    const strokeWidth = isStrong ? 2.8 : 1.3;
    const d = `M${tail.x} ${tail.y}Q${control.x} ${control.y} ${neck.x} ${neck.y}`;
    return [
      path(d, cssColour(colour), { strokeWidth, tip: name }),
      arrow(neck, tip, cssColour(colour), strokeWidth),
    ];
  });
  const points = ring.points.flatMap((point, index) => {
    const place = places[index] ?? centre;
    const bounds = { ...place, width, height: POINT_HEIGHT };
    const out = stations[index]?.out ?? centre;
    const reach = (width + textWidth(point.caption, FONT.small)) / 2 + 6;
    return [
      // A plain backing keeps the circle from showing through.
      { ...box({ text: '', style: 'filled' }, bounds), radius: 12, colour: 'var(--panel)' },
      { ...box(point, bounds), radius: 12 },
      label(point.caption, place.x + reach * out.x, place.y + 24 * out.y),
    ];
  });
  return {
    ...size,
    shapes: [path(outlineOf(track, centre), TRACK, { strokeWidth: 2 }), ...arrows, ...points],
  };
};

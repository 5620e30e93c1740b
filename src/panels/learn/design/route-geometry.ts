import type { RegionRoute } from '../../../session/design/map-view.ts';
import type { WorldRegion } from '../../../sim/scenario/world-regions.ts';
import outline from '../../run/setup/outline.json' with { type: 'json' };

type Point = typeof outline.sites.tokyo;

/** A number for each of some pairs of regions. A key names the western region first. */
type RouteTable = Readonly<Partial<Record<`${WorldRegion},${WorldRegion}`, number>>>;

/** The height at which each route across the Pacific leaves the map and enters it again. */
const PACIFIC_Y: RouteTable = {
  'california,tokyo': 120,
  'virginia,tokyo': 96,
  'california,sydney': 205,
  'virginia,sydney': 228,
};

/**
 * The x coordinate of a route's round-trip label, for the routes where a label halfway along would lie under servers,
 * users or another label.
 */
const LABEL_X: RouteTable = {
  'california,saopaulo': 158,
  'california,dublin': 226,
  'california,pune': 215,
  'california,tokyo': 572,
  'california,sydney': 28,
  'virginia,saopaulo': 175,
  'virginia,dublin': 208,
  'virginia,pune': 332,
  'virginia,tokyo': 572,
  'virginia,sydney': 50,
  'saopaulo,pune': 334,
  'saopaulo,tokyo': 280,
  'dublin,pune': 357,
  'dublin,sydney': 484,
  'pune,tokyo': 476,
  'pune,sydney': 470,
  'tokyo,sydney': 531.5,
};

/** A route's line segments and the centre of its round-trip label, in the coordinates of the map's outline. */
interface RouteShape {
  readonly segments: readonly (readonly [Point, Point])[];
  readonly label: Point;
}

/** Lays out a route on the map. One that crosses the Pacific has a segment to each edge. */
export const layOutRouteOnMap = ({ from, to }: RegionRoute): RouteShape => {
  const [west, east] = outline.sites[from].x < outline.sites[to].x ? [from, to] : [to, from];
  const [start, end] = [outline.sites[west], outline.sites[east]];
  const edgeY = PACIFIC_Y[`${west},${east}`];
  const segments: RouteShape['segments'] =
    edgeY === undefined
      ? [[start, end]]
      : [
          [{ x: 0, y: edgeY }, start],
          [end, { x: outline.width, y: edgeY }],
        ];
  const x = LABEL_X[`${west},${east}`] ?? (start.x + end.x) / 2;
  const [a, b] = segments.find(([, right]) => x <= right.x) ?? [start, end];
  return { segments, label: { x, y: a.y + ((b.y - a.y) * (x - a.x)) / (b.x - a.x) } };
};

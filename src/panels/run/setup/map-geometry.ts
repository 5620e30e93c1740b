import { WORLD_REGIONS, type WorldRegion } from '../../../sim/scenario/world-regions.ts';
import outline from './outline.json' with { type: 'json' };

/** These regions have their names and nodes above their dots, so that neighbours do not overlap. */
const ABOVE: readonly WorldRegion[] = ['virginia', 'tokyo'];

/** Converts a point of the outline to CSS offsets. */
export const mapPointToCssOffsets = ({ x, y }: { readonly x: number; readonly y: number }) => ({
  left: `${(100 * x) / outline.width}%`,
  top: `${(100 * y) / outline.height}%`,
});

/** Each region's dot, as CSS offsets. */
export const REGION_CSS_OFFSETS = WORLD_REGIONS.map((region) => ({
  region,
  offsets: mapPointToCssOffsets(outline.sites[region]),
  isAbove: ABOVE.includes(region),
}));

/** Returns the region whose label and nodes are nearest to a point of the window, or undefined off the map. */
export const regionAt = (map: Element, x: number, y: number): WorldRegion | undefined => {
  const distanceTo = (element: Element): number => {
    const { bottom, left, right, top } = element.getBoundingClientRect();
    return Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
  };
  const distances = [...map.querySelectorAll('[data-above]')].map(distanceTo);
  const least = Math.min(...distances);
  return least > 0 && distanceTo(map) > 0
    ? undefined
    : REGION_CSS_OFFSETS[distances.indexOf(least)]?.region;
};

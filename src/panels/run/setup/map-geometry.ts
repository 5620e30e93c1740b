import { WORLD_REGIONS, type WorldRegion } from '../../../sim/scenario/world-regions.ts';
import outline from './outline.json' with { type: 'json' };

/** These regions have their names and nodes above their dots, so that neighbours do not overlap. */
const ABOVE: readonly WorldRegion[] = ['virginia', 'tokyo'];

/** Returns the point halfway between two regions' dots, as CSS offsets. */
export const offsetsBetween = (from: WorldRegion, to: WorldRegion) => {
  const [a, b] = [outline.sites[from], outline.sites[to]];
  return {
    left: `${(50 * (a.x + b.x)) / outline.width}%`,
    top: `${(50 * (a.y + b.y)) / outline.height}%`,
  };
};

/** Each region's dot, as CSS offsets. */
export const SITES = WORLD_REGIONS.map((region) => ({
  region,
  offsets: offsetsBetween(region, region),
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
  return least > 0 && distanceTo(map) > 0 ? undefined : SITES[distances.indexOf(least)]?.region;
};

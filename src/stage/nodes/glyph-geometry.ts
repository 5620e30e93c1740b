import { textWidth } from '../labels/text-fit.ts';
import type { NodeMetrics } from '../layout/node-metrics.ts';

/** How far the selection halo extends beyond a disc: as far as it can without touching the labels above and below. */
export const HALO_PIXELS = 10;

/** The smallest disc radius that fits a second line under the name. */
export const MIN_RADIUS_FOR_TWO_LINES = 22;

/** Returns the stroke width of a disc's ring. It is thinner on small discs, which need the room for their name. */
export const timeoutRingWidth = ({ radius }: NodeMetrics): number => (radius < 18 ? 3 : 3.5);

/** Returns a circle that starts at the top. An SVG circle starts at the right, and rotating it would cost time on every frame. */
export const timeoutRingPath = (radius: number): string =>
  `M0-${radius}A${radius} ${radius} 0 0 1 0 ${radius}A${radius} ${radius} 0 0 1 0-${radius}`;

/** Returns the font size of the name in a disc. */
export const nameFontSize = (radius: number): string => {
  if (radius >= 34) return 'var(--stage-name)';
  if (radius >= 26) return 'var(--stage-label)';
  return radius >= 24 ? 'var(--stage-text)' : 'var(--stage-small)';
};

const NAME_CLEARANCE = 3;

/** Returns the width to which a name must be condensed to stay inside its ring, or undefined if it fits. */
export const condensedNameWidth = (name: string, metrics: NodeMetrics): number | undefined => {
  const room = 2 * (metrics.radius - timeoutRingWidth(metrics)) - NAME_CLEARANCE;
  // Measure every digit as 0, because the name's font makes all digits equally wide.
  return textWidth(name.replace(/\d/g, '0')) > room ? room : undefined;
};

/** Returns the baselines of the two lines in a disc. */
export const discTextBaselines = (
  radius: number,
): { readonly name: number; readonly epoch: number } => {
  if (radius >= 34) return { name: 0, epoch: 18 };
  return { name: -1, epoch: radius >= 28 ? 16 : 13 };
};

/** Returns the baseline of the role label above a disc. */
export const roleBaselineAboveDisc = ({ detail, radius }: NodeMetrics): number =>
  -radius - (detail === 'full' || detail === 'compact' ? 13 : 12);

/**
 * Returns the y of the centre of a tag on a disc's upper edge, relative to the disc's centre. It is as far from the
 * role as the name allows.
 */
export const tagCentre = ({ radius }: NodeMetrics): number => -radius + (radius >= 28 ? 4 : 2);

/** Returns the y of the top of the row of chips below a disc, relative to the disc's centre. */
export const rowTop = ({ detail, radius }: NodeMetrics): number =>
  radius + (detail === 'marked' ? -1 : detail === 'small' ? 1 : 3);

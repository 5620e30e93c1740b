import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { FigurePoint } from '../../../figures/shapes.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';

/** A width and height in CSS pixels. */
export interface CssPixelSize {
  readonly width: number;
  readonly height: number;
}

/**
 * The margin kept in view around a server's token, in the chart's units. It is large enough to include the name of the
 * token's state.
 */
const MARGIN = 44;

/** Returns the nearest scroll offset at which a position is in view. */
const offsetShowing = (position: number, margin: number, offset: number, room: number): number => {
  const reach = Math.min(margin, room / 2);
  return clamp(offset, position + reach - room, position - reach);
};

/**
 * Returns a ref for a chart's SVG element. The element's parent is scrolled to keep `point` in view whenever the point
 * or the available space changes.
 */
export const useScrollToChartPoint = (
  point: FigurePoint | undefined,
  scale: number,
  { width, height }: CssPixelSize,
): RefObject<SVGSVGElement | null> => {
  const svg = useRef<SVGSVGElement>(null);
  const { x, y } = point ?? {};
  useLayoutEffect(() => {
    const canvas = svg.current?.parentElement;
    if (!canvas || x === undefined || y === undefined) return;
    // No offset for centring is needed: a chart that overflows starts at its parent's edge, and one that fits cannot be
    // scrolled.
    canvas.scrollLeft = offsetShowing(x * scale, MARGIN * scale, canvas.scrollLeft, width);
    canvas.scrollTop = offsetShowing(y * scale, MARGIN * scale, canvas.scrollTop, height);
  }, [x, y, scale, width, height]);
  return svg;
};

import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { FigurePoint } from '../../../figures/shapes.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';

/** A width and height in CSS pixels. */
export interface CssPixelSize {
  readonly width: number;
  readonly height: number;
}

/** The room round a token, in the chart's units, which also shows its state's name. */
const MARGIN = 44;

/** Returns the nearest scroll offset at which a position is in view. */
const offsetShowing = (position: number, margin: number, offset: number, room: number): number => {
  const reach = Math.min(margin, room / 2);
  return clamp(offset, position + reach - room, position - reach);
};

/** Returns the ref for a chart, whose parent then scrolls to a point of it whenever that point or the space changes. */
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
    // A chart that overflows starts at its parent's edge, and one that does not cannot be scrolled.
    canvas.scrollLeft = offsetShowing(x * scale, MARGIN * scale, canvas.scrollLeft, width);
    canvas.scrollTop = offsetShowing(y * scale, MARGIN * scale, canvas.scrollTop, height);
  }, [x, y, scale, width, height]);
  return svg;
};

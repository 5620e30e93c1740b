/** A line from one point to another, in pixels. */
export interface PixelLine {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/**
 * Returns a message's line from its send point towards its arrival point, as far as it travelled.
 * Times are in microseconds, and `xOf` converts them to pixels.
 */
export const messageLine = (
  xOf: (micros: number) => number,
  fromY: number,
  toY: number,
  sent: number,
  end: number,
  arrives: number,
): PixelLine => {
  const share = arrives > sent ? Math.min(1, (end - sent) / (arrives - sent)) : 1;
  return { x1: xOf(sent), y1: fromY, x2: xOf(end), y2: fromY + (toY - fromY) * share };
};

/** Returns the distance from a point to a line in pixels. */
export const distanceTo = ({ x1, y1, x2, y2 }: PixelLine, x: number, y: number): number => {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const squared = dx * dx + dy * dy;
  const along = squared === 0 ? 0 : ((x - x1) * dx + (y - y1) * dy) / squared;
  const nearest = Math.min(1, Math.max(0, along));
  return Math.hypot(x - (x1 + nearest * dx), y - (y1 + nearest * dy));
};

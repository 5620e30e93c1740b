import type { RunHistory } from '../../../session/history/run-history.ts';
import { distanceTo, messageLine } from './message-line.ts';
import type { PaintedCanvasRange } from './painter.ts';
import { microsToX, xToMicros } from './time-scale.ts';

/** The maximum distance from the pointer to a line, in pixels. */
const REACH = 6;

/** Returns the row of the message nearest to a point on the sheet, or -1 if none is in reach. */
export const messageAt = (
  history: RunHistory,
  sheet: PaintedCanvasRange,
  x: number,
  y: number,
): number => {
  const { window, width, lanes } = sheet;
  const heights = history.messages.nodes.map(lanes.yOf);
  const toX = (micros: number) => microsToX(window, width, micros);
  let nearest = -1;
  let distance = REACH;
  history.messages.visit(
    xToMicros(window, width, x - REACH),
    xToMicros(window, width, x + REACH),
    (row, from, to, sent, end, arrives) => {
      const fromY = heights[from] ?? null;
      const toY = heights[to] ?? null;
      if (fromY === null || toY === null) return;
      const away = distanceTo(messageLine(toX, fromY, toY, sent, end, arrives), x, y);
      if (away >= distance) return;
      nearest = row;
      distance = away;
    },
  );
  return nearest;
};

/** Returns the node whose lifeline is at a y position on the sheet, or null. */
export const nodeAt = ({ lanes }: PaintedCanvasRange, y: number): string | null =>
  lanes.ids.find((id) => Math.abs((lanes.yOf(id) ?? Number.NaN) - y) <= REACH) ?? null;

import type { RunHistory } from '../../../session/history/run-history.ts';
import type { LifelinePositions } from './lanes.ts';
import type { CanvasPalette } from './palette.ts';
import {
  densityGrid,
  isDense,
  laneBackgroundLines,
  lifelineLines,
  lostMessageCross,
  type MessageEndMark,
  messageShapes,
  type SpaceTimePlot,
  type StrokedLine,
  type StrokeStyle,
} from './shapes.ts';
import { axisTicks } from './ticks.ts';
import { type DiagramTimeWindow, microsToX } from './time-scale.ts';

/** A time range painted on a canvas wider than the viewport, so that scrolling needs no repaint. */
export interface PaintedCanvasRange {
  readonly window: DiagramTimeWindow;
  /** The sheet's width in CSS pixels. */
  readonly width: number;
  readonly lanes: LifelinePositions;
  /** Height of the axis below the lanes. */
  readonly axisHeight: number;
}

/** Painting progress, for incremental updates. */
export interface PaintProgress {
  readonly rows: number;
  readonly lateLosses: number;
  readonly untilMicros: number;
  readonly asDensity: boolean;
  /** The positions of the axis labels on the sheet, in pixels. */
  readonly labels: readonly LabelExtent[];
}

export interface LabelExtent {
  readonly left: number;
  readonly right: number;
}

/** Returns the right edge of the label clipped by the window's left edge, or 0. */
export const clippedLabelRightEdge = (
  labels: readonly LabelExtent[],
  sheetLeft: number,
): number => {
  const cut = labels.find(({ left, right }) => sheetLeft + left < 0 && sheetLeft + right > 0);
  return cut === undefined ? 0 : sheetLeft + cut.right;
};

/** The width of a density column in pixels. */
const DENSITY_COLUMN = 2;

/** Repaints a whole sheet up to `untilMicros`. The context is scaled to CSS pixels. */
export const repaintCanvas = (
  context: CanvasRenderingContext2D,
  sheet: PaintedCanvasRange,
  history: RunHistory,
  palette: CanvasPalette,
  untilMicros: number,
): PaintProgress => {
  const { lanes, width, window } = sheet;
  context.clearRect(0, 0, width, lanes.height + sheet.axisHeight);
  const asDensity = isDense(history, sheet);
  const plot = { ...sheet, history, colours: palette };
  if (asDensity) paintDensity(context, plot, palette);
  paintAlongLanes(context, laneBackgroundLines(plot));
  paintAlongLanes(context, lifelineLines(plot, window.startMicros, untilMicros));
  if (!asDensity) paintMessages(context, plot, 0);
  const labels = paintAxis(context, sheet, palette);
  return {
    rows: history.messages.length,
    lateLosses: history.lateLosses.length,
    untilMicros,
    asDensity,
    labels,
  };
};

/** Paints the lines added since the last call. Density plots need a full repaint instead. */
export const paintNewLines = (
  context: CanvasRenderingContext2D,
  sheet: PaintedCanvasRange,
  history: RunHistory,
  palette: CanvasPalette,
  before: PaintProgress,
  untilMicros: number,
): PaintProgress => {
  const rows = history.messages.length;
  const plot = { ...sheet, history, colours: palette };
  if (untilMicros > before.untilMicros) {
    paintAlongLanes(context, lifelineLines(plot, before.untilMicros, untilMicros));
  }
  if (rows > before.rows) paintMessages(context, plot, before.rows);
  const lateLosses = history.lateLosses.length;
  for (const row of history.lateLosses.slice(before.lateLosses)) paintLateLoss(context, plot, row);
  return { ...before, rows, lateLosses, untilMicros: Math.max(before.untilMicros, untilMicros) };
};

const paintPath = (
  context: CanvasRenderingContext2D,
  path: Path2D,
  { colour, dashes, opacity = 1, width }: StrokeStyle,
  dashOffset = 0,
): void => {
  context.save();
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.globalAlpha = opacity;
  context.setLineDash(dashes ? [...dashes] : []);
  context.lineDashOffset = dashOffset;
  context.stroke(path);
  context.restore();
};

/** Paints horizontal lines. Whole pixels and fixed dash positions let later pieces join without a seam. */
const paintAlongLanes = (
  context: CanvasRenderingContext2D,
  lines: readonly StrokedLine[],
): void => {
  for (const { stroke, x1, x2, y1 } of lines) {
    const [left, right] = [Math.round(x1), Math.round(x2)];
    // During playback, most frames add less than a pixel.
    if (left === right) continue;
    const y = Math.round(y1 - stroke.width / 2) + stroke.width / 2;
    const path = new Path2D();
    path.moveTo(left, y);
    path.lineTo(right, y);
    paintPath(context, path, stroke, left);
  }
};

const paintMark = (context: CanvasRenderingContext2D, { path, stroke }: MessageEndMark): void =>
  paintPath(context, new Path2D(path), stroke);

const paintMessages = (
  context: CanvasRenderingContext2D,
  plot: SpaceTimePlot,
  firstRow: number,
): void => {
  const { lines, marks } = messageShapes(plot, firstRow);
  // One path for each stroke is much faster than one for each message.
  const paths = new Map<StrokeStyle, Path2D>();
  for (const { stroke, x1, x2, y1, y2 } of lines) {
    const path = paths.get(stroke) ?? new Path2D();
    paths.set(stroke, path);
    path.moveTo(x1, y1);
    path.lineTo(x2, y2);
  }
  context.save();
  // Paint behind the existing content, so that message lines are under the lifelines whichever was painted first.
  context.globalCompositeOperation = 'destination-over';
  for (const [stroke, path] of paths) paintPath(context, path, stroke);
  context.restore();
  for (const mark of marks) paintMark(context, mark);
};

/** Adds the cross for a message that was first painted as if it would arrive, but was lost later. */
const paintLateLoss = (
  context: CanvasRenderingContext2D,
  { colours, history, lanes, width, window }: SpaceTimePlot,
  index: number,
): void => {
  const row = history.messages.row(index);
  const y = row && lanes.yOf(row.message.to);
  if (!row || y === null || lanes.yOf(row.message.from) === null) return;
  paintMark(context, lostMessageCross(microsToX(window, width, row.endMicros), y, colours));
};

const paintDensity = (
  context: CanvasRenderingContext2D,
  plot: SpaceTimePlot,
  palette: CanvasPalette,
): void => {
  const { columns, forEachCell, rows, top } = densityGrid(plot, DENSITY_COLUMN);
  if (rows === 0) return;
  const image = new ImageData(columns, rows);
  const { data } = image;
  forEachCell((column, row, epoch, opacity) => {
    const [red, green, blue] = palette.epochBytes(epoch);
    const pixel = (row * columns + column) * 4;
    data[pixel] = red;
    data[pixel + 1] = green;
    data[pixel + 2] = blue;
    data[pixel + 3] = 255 * opacity;
  });
  const small = new OffscreenCanvas(columns, rows);
  small.getContext('2d')?.putImageData(image, 0, 0);
  context.save();
  context.imageSmoothingEnabled = false;
  context.drawImage(small, 0, top, plot.width, plot.lanes.gap * rows);
  context.restore();
};

const TICK_HEIGHT = 4;

const paintAxis = (
  context: CanvasRenderingContext2D,
  { window, width, lanes, axisHeight }: PaintedCanvasRange,
  palette: CanvasPalette,
): readonly LabelExtent[] => {
  const labels: LabelExtent[] = [];
  context.font = palette.axisFont;
  context.textBaseline = 'middle';
  for (const { atMicros, label } of axisTicks(window, width, 84)) {
    const x = Math.round(microsToX(window, width, atMicros)) + 0.5;
    context.fillStyle = palette.track;
    context.fillRect(x - 0.5, lanes.height, 1, label === null ? TICK_HEIGHT / 2 : TICK_HEIGHT);
    if (label === null) continue;
    context.fillStyle = palette.soft;
    // Left-align the label at time 0, which would be clipped if it were centred.
    const isFirst = atMicros === 0;
    context.textAlign = isFirst ? 'left' : 'center';
    context.fillText(label, x, lanes.height + TICK_HEIGHT + (axisHeight - TICK_HEIGHT) / 2);
    const room = context.measureText(label).width;
    const left = isFirst ? x : x - room / 2;
    labels.push({ left, right: left + room });
  }
  return labels;
};

import type { LifelineAppearance } from '../../../session/history/lifelines.ts';
import {
  DUPLICATE_ROW_FLAG,
  RESCHEDULED_ROW_FLAG,
} from '../../../session/history/message-table.ts';
import type { RunHistory } from '../../../session/history/run-history.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { densityOpacity, messageDensity } from './density.ts';
import { type LifelinePositions, lifelineWidths } from './lanes.ts';
import { lifelinePieces } from './lifeline-pieces.ts';
import { messageLine, type PixelLine } from './message-line.ts';
import { type DiagramTimeWindow, microsToX } from './time-scale.ts';

/*
 * The shapes of a space-time diagram, in pixels. `painter.ts` paints them on the page's canvas,
 * and `export/diagram-svg.ts` writes them as SVG.
 */

/** The theme's colours that the shapes use. */
export interface PlotColours {
  readonly panel: string;
  readonly track: string;
  readonly soft: string;
  readonly ink: string;
  readonly bad: string;
  /** Returns an epoch's colour; null means no epoch. */
  readonly epoch: (epoch: number | null) => string;
  /** Returns the colour of a node's epoch or, without one, its tone. */
  readonly node: (look: Pick<LifelineAppearance, 'epoch' | 'tone'>) => string;
}

/** A time range of a run, with its layout and colours. */
export interface SpaceTimePlot {
  readonly window: DiagramTimeWindow;
  /** The plot's width in pixels, excluding the column of node names. */
  readonly width: number;
  readonly lanes: LifelinePositions;
  readonly history: RunHistory;
  readonly colours: PlotColours;
}

export interface StrokeStyle {
  readonly colour: string;
  readonly width: number;
  readonly opacity?: number;
  readonly dashes?: readonly [dash: number, gap: number];
}

export interface StrokedLine extends PixelLine {
  readonly stroke: StrokeStyle;
}

/** A symbol at the end of a message. `path` is SVG path data, which a canvas reads too. */
export interface MessageEndMark {
  readonly path: string;
  readonly stroke: StrokeStyle;
}

/** The line styles that the legend explains. */
export const LINE_STYLES = {
  paused: { dashes: [4, 4] },
  down: { width: 1.5, dashes: [1.5, 6] },
  duplicate: { width: 1.25, dashes: [5, 3] },
} as const;

const mark = (x: number, y: number, outline: string, colour: string): MessageEndMark => ({
  path: `M${x.toFixed(2)} ${y.toFixed(2)}${outline}`,
  stroke: { colour, width: 1.6 },
});

/** Returns the cross that marks a lost message. */
export const lostMessageCross = (x: number, y: number, { bad }: PlotColours): MessageEndMark =>
  mark(x, y, 'm-3 -3l6 6m0 -6l-6 6', bad);

/** Returns the ring that marks a rescheduled arrival. */
export const rescheduledArrivalRing = (
  x: number,
  y: number,
  { ink }: PlotColours,
): MessageEndMark => mark(x, y, 'm4 0a4 4 0 0 0 -8 0a4 4 0 0 0 8 0', ink);

/** Returns the faint line along each lane, which its lifeline covers as time passes. */
export const laneBackgroundLines = ({
  colours,
  lanes,
  width,
}: SpaceTimePlot): readonly StrokedLine[] =>
  lanes.ids.flatMap((id) => {
    const y = lanes.yOf(id);
    const stroke = { colour: colours.track, width: 2 };
    return y === null ? [] : [{ x1: 0, y1: y, x2: width, y2: y, stroke }];
  });

/** Returns the lifelines between two times, in drawing order. */
export const lifelineLines = (
  { colours, history, lanes, width, window }: SpaceTimePlot,
  fromMicros: number,
  toMicros: number,
  clientOpacity = 1,
): readonly StrokedLine[] => {
  const start = Math.max(fromMicros, window.startMicros);
  const end = Math.min(toMicros, window.startMicros + window.spanMicros);
  const halfPixelMicros = (0.5 * window.spanMicros) / width;
  const widths = lifelineWidths(lanes.gap);
  const hideTrack = { colour: colours.panel, width: 3 };
  return lanes.ids.flatMap((id) => {
    const y = lanes.yOf(id);
    if (y === null) return [];
    const isServer = isServerId(id);
    const pieces = lifelinePieces(history.lifelines.of(id), start, end, halfPixelMicros);
    return pieces.flatMap(({ fromMicros: from, segment, toMicros: to }) => {
      const solid = {
        colour: colours.node(segment),
        width: segment.leads ? widths.leads : isServer ? widths.lives : 1.5,
      };
      const strokes = {
        up: [{ ...solid, opacity: isServer ? 1 : clientOpacity }],
        paused: [hideTrack, { ...solid, ...LINE_STYLES.paused }],
        down: [hideTrack, { colour: colours.soft, ...LINE_STYLES.down }],
        removed: [hideTrack],
      }[segment.status];
      const [x1, x2] = [microsToX(window, width, from), microsToX(window, width, to)];
      return strokes.map((stroke) => ({ x1, y1: y, x2, y2: y, stroke }));
    });
  });
};

/**
 * Returns the lines of the messages from `firstRow` on, which go below the lifelines, and their
 * marks, which go above. Lines that look alike share one stroke object.
 */
export const messageShapes = (
  { colours, history, lanes, width, window }: SpaceTimePlot,
  firstRow = 0,
): { readonly lines: readonly StrokedLine[]; readonly marks: readonly MessageEndMark[] } => {
  const heights = history.messages.nodes.map(lanes.yOf);
  const toX = (micros: number) => microsToX(window, width, micros);
  const strokes = new Map<
    number,
    { readonly original: StrokeStyle; readonly duplicate: StrokeStyle }
  >();
  const strokesOf = (epoch: number) => {
    const colour = colours.epoch(Number.isNaN(epoch) ? null : epoch);
    const original = { colour, width: 1.25, opacity: 0.85 };
    const both = { original, duplicate: { ...original, ...LINE_STYLES.duplicate } };
    strokes.set(epoch, both);
    return both;
  };
  const lines: StrokedLine[] = [];
  const marks: MessageEndMark[] = [];
  history.messages.visit(
    window.startMicros,
    window.startMicros + window.spanMicros,
    (_row, from, to, sent, end, arrives, epoch, lost, flags) => {
      const fromY = heights[from] ?? null;
      const toY = heights[to] ?? null;
      if (fromY === null || toY === null) return;
      const { x1, y1, x2, y2 } = messageLine(toX, fromY, toY, sent, end, arrives);
      const { duplicate, original } = strokes.get(epoch) ?? strokesOf(epoch);
      lines.push({
        x1,
        y1,
        x2,
        y2,
        stroke: (flags & DUPLICATE_ROW_FLAG) === 0 ? original : duplicate,
      });
      if (lost) marks.push(lostMessageCross(x2, y2, colours));
      else if ((flags & RESCHEDULED_ROW_FLAG) !== 0)
        marks.push(rescheduledArrivalRing(x2, y2, colours));
    },
    { firstRow },
  );
  return { lines, marks };
};

/**
 * The most messages per pixel of width that are drawn as individual lines. With more, the plot shows their density
 * instead.
 */
const MAX_LINES_PER_PIXEL = 2.5;

/** Whether a plot has too many messages to draw as lines. */
export const isDense = (
  history: RunHistory,
  { window, width }: Pick<SpaceTimePlot, 'window' | 'width'>,
): boolean =>
  history.messages.countWithin(window.startMicros, window.startMicros + window.spanMicros) >
  MAX_LINES_PER_PIXEL * width + 256;

/** A density plot: a grid as wide as the plot, with one row for each gap between lanes. */
interface DensityGrid {
  readonly columns: number;
  readonly rows: number;
  readonly top: number;
  /**
   * Calls `visit` for each cell that has messages. It takes a callback because there can be too many cells to collect
   * in an array.
   */
  readonly forEachCell: (
    visit: (column: number, row: number, epoch: number | null, opacity: number) => void,
  ) => void;
}

/** Returns the density of a plot's messages, in columns of about `columnWidth` pixels. */
export const densityGrid = (
  { history, lanes, width, window }: SpaceTimePlot,
  columnWidth: number,
): DensityGrid => {
  const indexes = new Map(lanes.ids.map((id, index) => [id, index]));
  const { columns, counts, epochs, spaces } = messageDensity(
    history.messages,
    (id) => indexes.get(id) ?? -1,
    lanes.ids.length,
    window.startMicros,
    window.startMicros + window.spanMicros,
    Math.max(1, Math.floor(width / columnWidth)),
  );
  const most = counts.reduce((largest, count) => Math.max(largest, count), 0);
  return {
    columns,
    rows: spaces,
    top: lanes.yOf(lanes.ids[0] ?? '') ?? 0,
    forEachCell: (visit) => {
      for (let index = 0; index < counts.length; index++) {
        const count = counts[index] ?? 0;
        if (count === 0) continue;
        const epoch = epochs[index] ?? Number.NaN;
        const opacity = densityOpacity(count, most);
        visit(
          Math.floor(index / spaces),
          index % spaces,
          Number.isNaN(epoch) ? null : epoch,
          opacity,
        );
      }
    },
  };
};

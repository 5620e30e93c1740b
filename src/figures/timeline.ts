import { clamp, sum } from '../sim/data/arithmetic.ts';
import type { TimelineDiagram, TimelineRow, TimeSpan } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import {
  box,
  type FigureSize,
  heading,
  headingsWidth,
  INK,
  type LaidOutDiagram,
  label,
  path,
  type Shape,
  SOFT,
} from './shapes.ts';
import { FONT, fitText, textWidth } from './text.ts';
import { type TimeScale, timeScale } from './time-scale.ts';

/** The height of a track. A row with a detail has two: one for intervals and one for bars. */
const TRACK_HEIGHT = { least: 16, most: 32 } as const;
const ROW_GAP = 3;
const AXIS_HEIGHT = 33;
const LEGEND_PITCH = 16;

const tracksOf = ({ detail }: TimelineRow): number => (detail === undefined ? 1 : 2);
const heightOf = (rows: readonly TimelineRow[], track: number): number =>
  sum(rows.map((row) => tracksOf(row) * track + ROW_GAP));

const drawSpan = (span: TimeSpan, x1: number, x2: number, y: number, track: number): Shape => {
  const { colour, name, style, text = '' } = span;
  const tip = `${name}, from ${span.from}${span.to === null ? '' : ` to ${span.to}`}`;
  if (style === 'interval')
    return path(`M${x1} ${y - 4}v8m0 -4H${x2}m0 -4v8`, cssColour(colour), { strokeWidth: 2, tip });
  if (style === 'line')
    return path(`M${x1} ${y}H${x2}`, cssColour(colour), { strokeWidth: 4, tip });
  const width = Math.max(2, x2 - x1);
  const height = Math.min(track - 2, text === '' ? 16 : 22);
  const bar = box({ text, colour, style }, { x: x1 + width / 2, y, width, height });
  const isWhole = bar.lines.length === 1 && bar.lines[0]?.text === text;
  return { ...bar, lines: isWhole ? bar.lines : [], tip };
};

/** Returns a patch of the background, which keeps the vertical lines out of a shape's text. */
export const backingOf = (shape: Shape): readonly Shape[] => {
  if (shape.kind === 'path') return [];
  const { size = 0, text = '' } = shape.kind === 'text' ? shape : (shape.lines[0] ?? {});
  const width = textWidth(text, size) + 2;
  const share = { start: 0, middle: 0.5, end: 1 }[
    (shape.kind === 'text' && shape.anchor) || 'middle'
  ];
  const d = `M${shape.x - share * width} ${shape.y - size / 2}h${width}v${size}h${-width}Z`;
  return text === '' ? [] : [path(d, 'var(--panel)', { strokeWidth: 0, fillOpacity: 1 })];
};

/** Names each kind of span that has no text of its own. */
const layoutLegend = (rows: readonly TimelineRow[], width: number, top: number): LaidOutDiagram => {
  const kinds = new Map<string, TimeSpan>();
  for (const span of rows.flatMap(({ spans }) => spans))
    if (span.text === undefined && !kinds.has(span.name)) kinds.set(span.name, span);
  const shapes: Shape[] = [];
  let [x, y] = [4, LEGEND_PITCH / 2];
  for (const [name, span] of kinds) {
    const length = 22 + textWidth(name, FONT.small);
    if (x > 4 && x + length > width) [x, y] = [4, y + LEGEND_PITCH];
    shapes.push(
      { ...drawSpan(span, x, x + 16, top + y, 12), tip: '' },
      label(name, x + 22, top + y, { anchor: 'start' }),
    );
    x += length + 12;
  }
  return { width, height: y + LEGEND_PITCH / 2, shapes };
};

/** Omits rows, lowest priority first, until the rest fit. */
const rowsThatFit = (rows: readonly TimelineRow[], space: FigureSize): readonly TimelineRow[] => {
  const lowest = Math.min(...rows.flatMap(({ priority }) => priority ?? []));
  const frame = AXIS_HEIGHT + layoutLegend(rows, space.width, 0).height;
  if (!Number.isFinite(lowest) || heightOf(rows, TRACK_HEIGHT.least) + frame <= space.height)
    return rows;
  return rowsThatFit(
    rows.filter(({ priority }) => priority !== lowest),
    space,
  );
};

interface RowFrame {
  readonly scale: TimeScale;
  /** The edges of the area beside the headings. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly track: number;
  readonly size: number;
}

const drawRow = (row: TimelineRow, frame: RowFrame): readonly Shape[] => {
  const { left, right, scale, size, top, track } = frame;
  const { mark, outcome, spans } = row;
  const height = tracksOf(row) * track;
  const [upper, lower] = [top + track / 2, top + height - track / 2];
  const markX = mark === undefined ? Number.NaN : scale.xOf(mark.at);
  const markEnd = markX + 5 + textWidth(mark?.text ?? '', size);
  const shapes = [...heading(row, { x: 2, y: top + height / 2, width: left - 4, height }, 'start')];
  let barsEnd = left;
  for (const span of spans) {
    const [x1, x2] = [span.from, span.to ?? Number.POSITIVE_INFINITY].map((time) =>
      clamp(scale.xOf(time), left, right),
    ) as [number, number];
    if (row.isBackground && x1 === x2) continue;
    shapes.push(drawSpan(span, x1, x2, span.style === 'interval' ? upper : lower, track));
    if (span.style !== 'interval') {
      barsEnd = Math.max(barsEnd, x2);
      continue;
    }
    const style = { size, colour: cssColour(span.colour) };
    shapes.push(label(`${span.from}`, x1 - 4, upper, { ...style, anchor: 'end' }));
    const isCovered = markX < x2 + 6 + textWidth(`${span.to}`, size) && markEnd > x2;
    if (!isCovered) shapes.push(label(`${span.to}`, x2 + 4, upper, { ...style, anchor: 'start' }));
  }
  if (mark !== undefined) {
    const colour = cssColour(mark.colour);
    shapes.push(
      path(`M${markX} ${top + 2}V${top + height - 2}`, colour, { strokeWidth: 2.5 }),
      label(mark.text, markX + 5, upper, { size, colour, isBold: true, anchor: 'start' }),
    );
  }
  if (outcome !== undefined) {
    const isCrossed = markX > barsEnd && markX < barsEnd + 8 + textWidth(outcome, size);
    const x = (isCrossed ? markX : barsEnd) + 6;
    const style = { size, colour: INK, anchor: 'start', tip: outcome } as const;
    shapes.push(label(fitText(outcome, size, right - x), x, lower, style));
  }
  return shapes;
};

/** Draws the axis with its ticks and breaks, and the line of the present moment. */
const drawAxis = (
  { axis, now }: TimelineDiagram,
  { left, right, scale, top }: RowFrame,
): readonly Shape[] => {
  const x = scale.xOf(now);
  const text = `${axis}: ${now}`;
  const half = textWidth(text, FONT.small) / 2 + 4;
  return [
    path(`M${left} ${top}H${right}`, SOFT),
    ...scale.ticks.flatMap((tick) => [
      path(`M${scale.xOf(tick)} ${top}v3`, SOFT),
      label(`${tick}`, scale.xOf(tick), top + 11),
    ]),
    ...scale.breaks.map((at) =>
      path(`M${at - 5} ${top + 5}l5 -10m0 10l5 -10`, INK, {
        strokeWidth: 1.5,
        tip: 'The axis is shortened here',
      }),
    ),
    path(`M${x} 0V${top}`, INK),
    label(text, clamp(x, half, right - half), top + 25, { colour: INK, isBold: true }),
  ];
};

/** Lays out rows of spans on one time axis. A guide carries each row's mark across the other rows. */
export const layoutTimeline = (diagram: TimelineDiagram, space: FigureSize): LaidOutDiagram => {
  const rows = rowsThatFit(diagram.rows, space);
  const { width } = space;
  const frameHeight = AXIS_HEIGHT + layoutLegend(rows, width, 0).height;
  const track = clamp(
    (space.height - frameHeight - heightOf(rows, 0)) / Math.max(1, sum(rows.map(tracksOf))),
    TRACK_HEIGHT.least,
    TRACK_HEIGHT.most,
  );
  const size =
    (track >= 20 && width >= 420) || (track >= 32 && width >= 340) ? FONT.normal : FONT.small;
  const times = rows.flatMap(({ isBackground, mark, spans }) =>
    isBackground
      ? []
      : [...spans.flatMap(({ from, to }) => [from, to ?? from]), mark?.at ?? diagram.now],
  );
  const [left, right] = [headingsWidth(rows, width, 24), width - 2];
  // The margins hold the labels of the outermost spans and marks.
  const longest = Math.max(...[diagram.now, ...times].map((time) => `${time}`.length));
  const digits = textWidth('0'.repeat(longest), size);
  const marks = rows.map(({ mark }) => textWidth(mark?.text ?? '', size));
  const scale = timeScale([diagram.now, ...times], diagram.longestGap, {
    left: left + digits + 8,
    right: right - Math.max(2 * digits, ...marks) - 10,
    tickPitch: digits + 14,
  });
  const bottom = heightOf(rows, track);
  const frameAt = (top: number): RowFrame => ({ scale, left, right, top, track, size });
  const legend = layoutLegend(rows, width, bottom + AXIS_HEIGHT);
  const shapes = [
    ...rows.flatMap(({ mark }) =>
      mark === undefined
        ? []
        : path(`M${scale.xOf(mark.at)} 0V${bottom}`, cssColour(mark.colour), { isDashed: true }),
    ),
    ...drawAxis(diagram, frameAt(bottom)),
    ...rows.flatMap((row, index) => {
      const top = heightOf(rows.slice(0, index), track);
      const isRuled = index > 0 && tracksOf(row) + tracksOf(rows[index - 1] ?? row) > 2;
      const rule = path(`M0 ${top - ROW_GAP / 2}H${right}`, 'var(--line)');
      const drawn = drawRow(row, frameAt(top));
      return [...(isRuled ? [rule] : []), ...drawn.flatMap(backingOf), ...drawn];
    }),
    ...legend.shapes,
  ];
  return { width, height: bottom + frameHeight, shapes };
};

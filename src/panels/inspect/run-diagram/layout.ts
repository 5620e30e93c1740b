import type { FigureLayout } from '../../../figures/layout.ts';
import {
  arrow,
  type BoxShape,
  crossPath,
  heading,
  headingsWidth,
  type Layout,
  label,
  type Point,
  path,
  type Shape,
  SOFT,
  TRACK,
} from '../../../figures/shapes.ts';
import { FONT, wrapText } from '../../../figures/text.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';
import { cssColour } from '../../../ui/epoch.ts';
import type { RunDiagram } from './model.ts';
import { breakRows, layoutStrip, type PlacedColumn, type PlacedMark } from './strip.ts';

/** At this size, the text of a picture that fills a 16:9 slide is 10 points. */
const SLIDE = { width: 1_112, height: 576 } as const;
const LINE = 14;
const MIN_PITCH = 32;
const MAX_PITCH = 60;
const ROW_GAP = 14;
const BAD = cssColour('bad');

const ringPath = ({ x, y }: Point): string => `M${x - 4} ${y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0`;

/** Returns each message's line in the strip, with lifelines numbered from 0. One that has not arrived stops short. */
const flightsOf = (marks: readonly PlacedMark[], rowOf: (node: string) => number) => {
  const starts = new Map<string, Point>();
  return marks.flatMap(({ mark, left }) => {
    const y = rowOf(mark.node);
    if (mark.kind === 'send') starts.set(mark.message, { x: left, y });
    if (mark.kind === 'send' || !('message' in mark)) return [];
    const from = starts.get(mark.message) ?? { x: left, y };
    const short = mark.kind === 'delivered' ? 0 : 0.25 * Math.sign(y - from.y);
    return { from, to: { x: left, y: y - short }, kind: mark.kind, colour: cssColour(mark.colour) };
  });
};

const markShapes = ({ mark, lines, left, right }: PlacedMark, at: Point): readonly Shape[] => {
  if (mark.kind === 'crash') return [path(crossPath(at), BAD, { strokeWidth: 4 })];
  if (mark.kind === 'pause')
    return [path(`M${at.x - 3} ${at.y - 6}v12m6 0v-12`, BAD, { strokeWidth: 3 })];
  if (mark.kind === 'return')
    return [path(ringPath(at), cssColour('good'), { strokeWidth: 3, fillOpacity: 1 })];
  if (!('text' in mark)) return [];
  const note: BoxShape = {
    kind: 'box',
    ...at,
    width: right - left,
    height: 4 + 12 * lines.length,
    radius: 4,
    style: 'filled',
    colour: cssColour(mark.colour),
    lines: lines.map((text) => ({ text, size: FONT.small })),
  };
  return mark.kind === 'result'
    ? [note]
    : [
        { ...note, lines: [], colour: 'var(--panel)' },
        { ...note, style: 'outlined' },
      ];
};

const headHeight = (row: readonly PlacedColumn[]): number =>
  4 + LINE * Math.max(1, ...row.map(({ lines }) => lines.length));

/** Lays out a whole run in the number of rows at which it is largest on a slide. */
export const layoutRunDiagram = (diagram: RunDiagram): FigureLayout => {
  const { lifelines, omissions } = diagram;
  const columns = layoutStrip(diagram.columns);
  const marks = columns.flatMap((each) => each.marks);
  const rowOf = (id: string): number => lifelines.findIndex(({ node }) => node === id);
  const flights = flightsOf(marks, rowOf);
  const margin = headingsWidth(lifelines, SLIDE.width, 30);
  const splits = columns.filter(({ apart }) => apart);

  const layoutRow = (row: readonly PlacedColumn[], pitch: number): Layout => {
    const [start, end] = [row[0]?.left ?? 0, row.at(-1)?.right ?? 0];
    const top = headHeight(row);
    const height = top + pitch * lifelines.length;
    const xOf = (x: number): number => margin + clamp(x, start, end) - start;
    const yOf = (index: number): number => top + (index + 0.5) * pitch;
    const bands = splits.flatMap(({ apart = [], centre }, index) => {
      const [from, to] = [xOf(centre), xOf(splits[index + 1]?.centre ?? end)];
      return apart.flatMap((group, side) =>
        group.map(rowOf).flatMap((at) =>
          at < 0
            ? []
            : path(`M${from} ${yOf(at - 0.5)}H${to}v${pitch}H${from}Z`, side % 2 ? SOFT : BAD, {
                strokeWidth: 0,
                fillOpacity: 0.1,
              }),
        ),
      );
    });
    const headings = row.flatMap(({ left, centre, lines }) => [
      path(`M${xOf(left)} 2V${height}`, TRACK, { strokeWidth: 0.5 }),
      ...lines.map(({ text, colour, isDetail }, index) =>
        label(text, xOf(centre), (index + 0.6) * LINE, {
          isBold: !isDetail,
          colour: cssColour(colour),
        }),
      ),
    ]);
    const lines = lifelines.flatMap((each, index) => {
      const changes = [
        { left: 0, isUp: !each.isDown },
        ...marks
          .filter(({ mark }) => mark.node === each.node && !('message' in mark || 'text' in mark))
          .map(({ left, mark }) => ({ left, isUp: mark.kind === 'return' })),
      ];
      const y = yOf(index);
      return [
        // A role is true only at the start.
        ...heading(
          start === 0 ? each : { label: each.label },
          { x: 0, y, width: margin - 4, height: pitch },
          'start',
        ),
        ...changes.flatMap(({ left, isUp }, at) => {
          const [from, to] = [xOf(left), xOf(changes[at + 1]?.left ?? end)];
          return from < to
            ? path(`M${from} ${y}H${to}`, isUp ? SOFT : BAD, { isDashed: !isUp })
            : [];
        }),
      ];
    });
    const arrows = flights.flatMap(({ from, to, kind, colour }): readonly Shape[] => {
      if (to.x <= start || from.x >= end) return [];
      const pointAt = (x: number): Point => ({
        x: xOf(x),
        y: yOf(from.y + ((to.y - from.y) * (clamp(x, start, end) - from.x)) / (to.x - from.x)),
      });
      const [a, b] = [pointAt(from.x), pointAt(to.x)];
      const line = path(`M${a.x} ${a.y}L${b.x} ${b.y}`, colour, { isDashed: kind !== 'delivered' });
      if (to.x > end) return [line];
      if (kind === 'delivered') return [arrow(a, b, colour, 1.5)];
      const cross = `M${b.x - 3} ${b.y - 3}l6 6m0 -6l-6 6`;
      return [
        line,
        kind === 'lost' ? path(cross, BAD, { strokeWidth: 1.6 }) : path(ringPath(b), colour),
      ];
    });
    const notes = row
      .flatMap((each) => each.marks)
      .flatMap((each) =>
        markShapes(each, { x: xOf((each.left + each.right) / 2), y: yOf(rowOf(each.mark.node)) }),
      );
    return {
      width: xOf(end),
      height,
      shapes: [...bands, ...headings, ...lines, ...arrows, ...notes],
    };
  };

  const crossings = (x: number): number =>
    flights.filter(({ from, to }) => from.x < x && x < to.x).length;
  const { rows, width, heads } = [1, 2, 3, 4]
    .map((count) => {
      const rows = breakRows(columns, count, crossings);
      const widths = rows.map((row) => (row.at(-1)?.right ?? 0) - (row[0]?.left ?? 0));
      const width = Math.max(SLIDE.width / 2, margin + Math.max(...widths));
      const heads = rows.reduce((sum, row) => sum + headHeight(row) + ROW_GAP, 0);
      const height = heads + rows.length * lifelines.length * MIN_PITCH;
      // One row reads best, so a further one must gain 15%.
      return {
        rows,
        width,
        heads,
        cost: Math.max(1, width / SLIDE.width, height / SLIDE.height) * 1.15 ** count,
      };
    })
    .reduce((best, each) => (each.cost < best.cost ? each : best));
  const room = (width * SLIDE.height) / SLIDE.width - heads;
  const pitch = Math.floor(clamp(room / rows.length / lifelines.length, MIN_PITCH, MAX_PITCH));
  const key = [
    'A heading names the arrows that start below it.',
    flights.some(({ kind }) => kind === 'lost') && 'Small cross: lost.',
    flights.some(({ kind }) => kind === 'in flight') && 'Ring: still on its way.',
    splits.some(({ apart }) => apart?.length) && 'Shaded: cut off.',
    omissions.length > 0 && `Not drawn: ${omissions.join('; ')}.`,
  ];
  const foot = wrapText(key.filter(Boolean).join(' '), FONT.small, width).map((text, index) =>
    label(text, 0, index * LINE, { anchor: 'start' }),
  );
  let height = 0;
  const sections = [
    ...rows.map((row) => layoutRow(row, pitch)),
    { width, height: (foot.length - 1) * LINE, shapes: foot },
  ].map((each) => {
    const top = height;
    height += each.height + ROW_GAP;
    return { ...each, top };
  });
  return { width, height: height - ROW_GAP, sections };
};

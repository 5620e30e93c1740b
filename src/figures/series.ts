import type { SeriesDiagram } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import {
  type FigureSize,
  type LaidOutDiagram,
  LINE_HEIGHT,
  label,
  path,
  type Shape,
  SOFT,
} from './shapes.ts';
import { FONT, textWidth } from './text.ts';

const MAX_POINTS = 300;
const MARGIN = { left: 34, top: 28, bottom: 38 } as const;

const ticksUpTo = (maximum: number, minimum = 0): readonly number[] => {
  const span = maximum - minimum;
  const magnitude = 10 ** Math.floor(Math.log10(span / 6));
  const step = magnitude * ([1, 2, 5].find((each) => span / (each * magnitude) < 7) ?? 10);
  const first = Math.ceil(minimum / step);
  return Array.from({ length: Math.floor(maximum / step) - first + 1 }, (_, index) =>
    Number(((first + index) * step).toPrecision(6)),
  );
};

/** Lays out a time series as step lines, each labelled at its end with its current value. */
export const layoutSeries = (
  { x, y, series }: SeriesDiagram,
  space: FigureSize,
): LaidOutDiagram => {
  const height = Math.max(140, space.height);
  const right =
    space.width - 40 - Math.max(0, ...series.map((each) => textWidth(each.label, FONT.normal)));
  const bottom = height - MARGIN.bottom;
  const [xMax, yMin, yMax] = [x.maximum || 1, y.minimum ?? 0, y.maximum || 1];
  const xOf = (value: number): number =>
    MARGIN.left + Math.min(1, value / xMax) * (right - MARGIN.left);
  const yOf = (value: number): number =>
    bottom - Math.min(1, (value - yMin) / (yMax - yMin)) * (bottom - MARGIN.top);
  const shapes: Shape[] = [
    label(y.label, 2, 9, { anchor: 'start' }),
    label(x.label, (MARGIN.left + right) / 2, height - 8),
    ...ticksUpTo(xMax).map((tick) => label(`${tick}`, xOf(tick), bottom + 13)),
    ...ticksUpTo(yMax, yMin).flatMap((tick) => [
      path(`M${MARGIN.left} ${yOf(tick)}H${right}`, tick === 0 ? SOFT : 'var(--line)'),
      label(`${tick}`, MARGIN.left - 8, yOf(tick), { anchor: 'end' }),
    ]),
  ];
  let labelY = bottom + LINE_HEIGHT / 2;
  for (const each of series.toSorted(
    (a, b) => (a.points.at(-1)?.[1] ?? 0) - (b.points.at(-1)?.[1] ?? 0),
  )) {
    const [first, last] = [each.points[0], each.points.at(-1)];
    if (first === undefined || last === undefined) continue;
    const stride = Math.ceil(each.points.length / MAX_POINTS);
    const points = [...each.points.filter((_, index) => index % stride === 0), last];
    const d = `M${xOf(first[0])} ${yOf(first[1])}${points.map(([time, value]) => `H${xOf(time)}V${yOf(value)}`).join('')}`;
    const colour = cssColour(each.colour);
    labelY = Math.min(yOf(last[1]), labelY - LINE_HEIGHT - 1);
    if (each.isShaded)
      shapes.push(
        path(`${d}V${bottom}H${xOf(first[0])}Z`, colour, { strokeWidth: 0, fillOpacity: 0.14 }),
      );
    shapes.push(
      path(d, colour, { strokeWidth: 2.5 }),
      path(`M${xOf(last[0])} ${yOf(last[1])}h0`, colour, { strokeWidth: 8 }),
      label(`${last[1]} ${each.label}`, xOf(last[0]) + 9, labelY, {
        anchor: 'start',
        colour,
        isBold: true,
        size: FONT.normal,
      }),
    );
  }
  return { width: space.width, height, shapes };
};

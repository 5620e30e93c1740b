import { clamp, sum } from '../sim/data/arithmetic.ts';
import type { Lifeline, SequenceArrow, SequenceDiagram } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import { type DrawnArrow, placeLabels } from './arrow-labels.ts';
import {
  arrow,
  band,
  crossPath,
  cutPath,
  type FigurePoint,
  type FigureSize,
  heading,
  headingsWidth,
  INK,
  type LaidOutDiagram,
  LINE_HEIGHT,
  label,
  path,
  ringPath,
  type Shape,
  SOFT,
  TRACK,
} from './shapes.ts';
import { FONT, textWidth, wrapText } from './text.ts';

const MIN_STEP_WIDTH = 58;
const MAX_STEP_WIDTH = 250;
/** The least width of a step in a diagram that keeps its steps. */
const NARROW_STEP_WIDTH = 18;
/** Between lifelines that are closer than this, a label would hide its own arrows. */
const ROOMY_PITCH = 26;

/** Returns the height that a diagram with one line of titles needs for its labels to fit between its lifelines. */
export const roomySequenceHeight = ({ lifelines }: SequenceDiagram): number =>
  18 + LINE_HEIGHT + ROOMY_PITCH * lifelines.length;

interface Column {
  readonly step: number;
  readonly name: string;
  readonly x: number;
  readonly width: number;
}

const minWidthOf = (name: string): number =>
  clamp(
    Math.max(...name.split(' ').map((word) => textWidth(word, FONT.small))) + 10,
    MIN_STEP_WIDTH,
    140,
  );

const twoLineWidthOf = (name: string): number => {
  let width = minWidthOf(name);
  while (width < MAX_STEP_WIDTH && wrapText(name, FONT.small, width - 4).length > 2) width += 4;
  return width;
};

/** Returns the latest steps that fit, followed by the remaining phases that fit. */
const columnsOf = (
  { keepsSteps, steps, remainingPhases, rounds = [] }: SequenceDiagram,
  left: number,
  room: number,
): readonly Column[] => {
  const names = [...steps, ...remainingPhases].map((name, step) =>
    (rounds[step] ?? 1) > 1 ? `${name} ×${rounds[step]}` : name,
  );
  const widthOf = (from: number, to: number): number => sum(names.slice(from, to).map(minWidthOf));
  if (keepsSteps && steps.length > 1 && widthOf(0, steps.length) > room) {
    const count = clamp(Math.floor(room / NARROW_STEP_WIDTH), 1, steps.length);
    const [skipped, width] = [steps.length - count, room / count];
    return names
      .slice(skipped, steps.length)
      .map((name, index) => ({ name, step: skipped + index, x: left + index * width, width }));
  }
  let [first, end] = [0, names.length];
  while (end - first > 1 && widthOf(first, end) > room) {
    if (end > steps.length) end -= 1;
    else first += 1;
  }
  const shown = names.slice(first, end);
  // A third line of one title takes its height from all the lifelines, so spare width goes to that title first.
  const wider = shown.map(twoLineWidthOf);
  const widths = sum(wider) <= room ? wider : shown.map(minWidthOf);
  const extra = Math.min((room - sum(widths)) / shown.length, MAX_STEP_WIDTH - MIN_STEP_WIDTH);
  return shown.map((name, index) => ({
    name,
    step: first + index,
    x: left + sum(widths.slice(0, index)) + index * extra,
    width: (widths[index] ?? 0) + extra,
  }));
};

/** A line of a step's title. `x` is its middle. */
interface TitleLine {
  readonly text: string;
  readonly x: number;
  readonly row: number;
}

/** Titles that are wider than their steps take turns in several rows. */
const staggerTitles = (columns: readonly Column[], right: number): readonly TitleLine[][] => {
  const rowEnds: number[] = [];
  return columns.map(({ name, width, x }) => {
    const half = textWidth(name, FONT.small) / 2 + 3;
    const middle = Math.min(x + width / 2, right - half);
    const free = rowEnds.findIndex((end) => end <= middle - half);
    const row = free < 0 ? rowEnds.length : free;
    rowEnds[row] = middle + half;
    return [{ text: name, x: middle, row }];
  });
};

/** Removes a label's first word if the heading of its step already shows it. */
const payloadOf = (text: string, phase: string): string => {
  const [name = '', ...rest] = text.split(' ');
  const words = phase.toLowerCase().split(' ');
  const isRepeated = [...words, words.join('')].includes(name.toLowerCase().replace(/[:,]$/, ''));
  return isRepeated && /\D/.test(name) ? rest.join(' ') : text;
};

const lifelineShapes = (
  { outages, colour, node }: Lifeline,
  y: number,
  xOf: (position: number) => number,
  right: number,
): readonly Shape[] => {
  const left = xOf(-1);
  const gaps = outages.flatMap(({ start, end }) => {
    const to = end === null ? right : xOf(end);
    return to > left ? [{ from: xOf(start), to }] : [];
  });
  const isFaulty = colour === 'bad' && gaps.length === 0;
  return [
    path(
      `M${left} ${y}${gaps.map(({ from, to }) => `H${from}M${to} ${y}`).join('')}H${right}`,
      isFaulty ? cssColour('bad') : SOFT,
      { strokeWidth: 1.4, subject: { nodes: node === undefined ? [] : [node] } },
    ),
    ...gaps.flatMap(({ from, to }) => [
      path(`M${from} ${y}H${to}`, cssColour('bad'), { isDashed: true }),
      path(crossPath({ x: from, y }), cssColour('bad'), { strokeWidth: 3, tip: `${node} crashed` }),
    ]),
  ];
};

const cutShapes = (
  points: readonly (FigurePoint & { readonly text: string })[],
): readonly Shape[] => {
  if (points.length === 0) return [];
  return [
    path(cutPath(points), cssColour('caution'), {
      strokeWidth: 3.5,
      isDashed: true,
      tip: 'The cut',
    }),
    ...points.map(({ text, x, y }) =>
      label(text, x - 10, y + 11, { colour: INK, isBold: true, anchor: 'end' }),
    ),
  ];
};

/** Lays out a sequence diagram with horizontal lifelines and one column per step. */
export const layoutSequence = (diagram: SequenceDiagram, space: FigureSize): LaidOutDiagram => {
  const { lifelines, steps } = diagram;
  const left = headingsWidth(lifelines, space.width);
  const right = space.width - 2;
  const columns = columnsOf(diagram, left, right - left - 6);
  const fitsNormal = columns.every(
    ({ name, width }) =>
      name.split(' ').every((word) => textWidth(word, FONT.normal) <= width - 4) &&
      wrapText(name, FONT.normal, width - 4).length <= 2,
  );
  const isNarrow =
    diagram.keepsSteps === true && columns.some(({ name, width }) => width < minWidthOf(name));
  const size = fitsNormal && !isNarrow ? FONT.normal : FONT.small;
  const titles = isNarrow
    ? staggerTitles(columns, right)
    : columns.map(({ name, width, x }) =>
        wrapText(name, size, width - 4).map((text, row) => ({ text, row, x: x + width / 2 })),
      );
  const top = 10 + LINE_HEIGHT * Math.max(1, ...titles.flat().map(({ row }) => row + 1));
  const pitch = clamp((space.height - top - 8) / Math.max(1, lifelines.length), 19, 130);
  const height = top + pitch * lifelines.length + 8;
  const yOf = (name: string): number =>
    top + (lifelines.findIndex((each) => each.label === name) + 0.5) * pitch;
  const xOf = (position: number): number => {
    const column = columns.findLast(({ step }) => step <= position);
    return column === undefined
      ? left
      : column.x + Math.min(1, position - column.step) * column.width;
  };

  const columnShapes = columns.flatMap(({ step, x, width }, index): Shape[] => {
    const isCurrent = step === steps.length - 1;
    const colour = step < steps.length ? INK : SOFT;
    const edgeTop = isNarrow ? top - 4 : 0;
    return [
      ...(isCurrent ? [band(x, edgeTop, width, height - edgeTop)] : []),
      ...(index > 0 ? [path(`M${x} ${edgeTop + 2}V${height}`, TRACK, { isDashed: true })] : []),
      ...(titles[index] ?? []).map((line) =>
        label(line.text, line.x, 13 + line.row * LINE_HEIGHT, {
          size,
          isBold: step < steps.length,
          colour: isCurrent ? cssColour('accent') : colour,
        }),
      ),
    ];
  });
  const firstStep = columns[0]?.step ?? 0;
  const arrows = diagram.arrows
    // Of the messages sent before the first column, only long-delayed ones are worth the clutter.
    .filter(({ start, end }) => start >= firstStep || end >= firstStep + 1)
    .map((each): DrawnArrow & Pick<SequenceArrow, 'status'> & { readonly rest: string | null } => {
      const from = { x: xOf(each.start), y: yOf(each.from) };
      const step = Math.floor(each.start);
      return {
        from,
        to: {
          x: from.x + each.progress * (xOf(each.end) - from.x),
          y: from.y + each.progress * (yOf(each.to) - from.y),
        },
        step,
        text: step < firstStep ? each.label : payloadOf(each.label, steps[step] ?? ''),
        tip: `${each.from} to ${each.to}: ${each.label} (${each.status})`,
        colour: cssColour(each.colour),
        subject: { nodes: [each.from, each.to], message: each.id },
        status: each.status,
        // Without the rest of its route, an arrow in flight can seem to end at a lifeline that it crosses.
        rest: each.status === 'in flight' ? `L${xOf(each.end)} ${yOf(each.to)}` : null,
      };
    });
  const arrowShapes = arrows.flatMap(
    ({ from, to, step, colour, subject, tip, status, rest }): Shape[] => {
      const strokeWidth = arrows.filter((other) => other.step === step).length > 6 ? 1.3 : 2;
      if (status === 'waiting')
        return [
          path(`M${from.x} ${from.y}L${to.x} ${to.y}`, colour, { isDashed: true, subject, tip }),
          path(ringPath(to), colour, { subject, tip }),
        ];
      if (status !== 'lost')
        return [
          ...(rest === null ? [] : [path(`M${to.x} ${to.y}${rest}`, colour, { isDashed: true })]),
          { ...arrow(from, to, colour, strokeWidth), subject, tip },
        ];
      return [
        path(`M${from.x} ${from.y}L${to.x} ${to.y}`, colour, {
          strokeWidth,
          isDashed: true,
          subject,
          tip,
        }),
        path(crossPath(to), cssColour('bad'), { strokeWidth: 2, subject, tip }),
      ];
    },
  );
  const crashes = lifelines.flatMap((each) =>
    each.outages.map(({ start }) => ({ x: xOf(start), y: yOf(each.label) })),
  );
  const cut = cutShapes(
    (diagram.cut ?? []).map((point) => ({
      text: point.label,
      x: xOf(point.position),
      y: yOf(point.lifeline),
    })),
  );
  const cutLabels = cut.flatMap((shape) =>
    shape.kind === 'text'
      ? [0, 1].map((share) => ({
          x: shape.x - share * textWidth(shape.text, shape.size),
          y: shape.y,
        }))
      : [],
  );
  const maxWidth = Math.max(96, (1.3 * (right - left)) / Math.max(2, columns.length));
  return {
    width: space.width,
    height,
    shapes: [
      ...(columns.length === 0
        ? [label('No recent messages', (left + right) / 2, 13)]
        : [label('time →', 2, 13, { anchor: 'start' }), ...columnShapes]),
      ...lifelines.flatMap((each) => [
        ...heading(each, { x: 2, y: yOf(each.label), width: left - 6, height: pitch }, 'start'),
        ...lifelineShapes(each, yOf(each.label), xOf, right),
      ]),
      ...arrowShapes,
      ...cut,
      ...placeLabels(arrows, {
        left,
        right,
        top: top - 4,
        maxWidth,
        isNarrow,
        marks: [...crashes, ...cutLabels],
      }),
    ],
  };
};

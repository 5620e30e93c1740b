import { describeOperation } from '../../../../check/describe.ts';
import type { HistoryRead } from '../../../../check/recorded/read-history.ts';
import type { CriterionVerdict } from '../../../../check/verdict.ts';
import {
  arrow,
  box,
  INK,
  type LaidOutDiagram,
  label,
  path,
  type Shape,
  SOFT,
  TRACK,
} from '../../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../../figures/text.ts';
import { clamp } from '../../../../sim/data/arithmetic.ts';
import { cssColour } from '../../../../ui/epoch.ts';
import type { ExportablePicture } from '../../../inspect/picture/export-figure.tsx';
import { counterexampleIn } from '../judge-recorded.ts';
import {
  type OperationTimeSpan,
  operationTimeSpansOf,
  placeLinearizationPoints,
  shortenIdleTime,
} from './history-spans.ts';
import { drawLane, laneNamesWidth, withFigureBelow } from './lanes.ts';

const ROW_HEIGHT = 66;
const BAR_HEIGHT = 26;
const POINT_SIZE = 22;
const GAP = 14;
/**
 * How far the bar of an operation that never returns extends past the last stated time, as a share of the history's
 * length.
 */
const OPEN_SHARE = 0.12;

interface Bar extends OperationTimeSpan {
  readonly id: string;
  readonly client: string;
  readonly text: string;
  readonly isOpen: boolean;
  readonly violates: boolean;
}

/** Returns a function that converts the bars' times to positions, in proportion. */
const scaleOf = (bars: readonly Bar[], left: number, right: number): ((time: number) => number) => {
  const times = bars.flatMap(({ from, to }) => [from, to]).filter(Number.isFinite);
  const first = Math.min(...times);
  const length =
    (Math.max(...times) - first || 1) * (bars.some(({ isOpen }) => isOpen) ? 1 + OPEN_SHARE : 1);
  return (time) => left + Math.min(1, (time - first) / length) * (right - left);
};

/** Returns the centre and ends of a text that is kept inside the picture. */
const placeText = (text: string, size: number, wanted: number, width: number) => {
  const half = (textWidth(text, size) + GAP) / 2;
  const x = clamp(wanted, half, width - half);
  return { x, start: x - half, end: x + half };
};

/** Splits one process's bars into rows, adding a row wherever two bars or their labels would collide. */
const stackBars = (bars: readonly Bar[], size: number, width: number) => {
  const placed = bars
    .toSorted((a, b) => a.from - b.from)
    .map((bar) => ({ ...bar, ...placeText(bar.text, size, (bar.from + bar.to) / 2, width) }));
  const rows: (typeof placed)[] = [];
  for (const bar of placed) {
    const row = rows.find((each) =>
      each.every(({ end, to }) => end <= bar.start && to <= bar.from),
    );
    if (row) row.push(bar);
    else rows.push([bar]);
  }
  return rows;
};

const drawBar = ({ from, isOpen, to, violates }: Bar, y: number): Shape => ({
  ...box(
    { text: '', style: isOpen ? 'dashed' : 'tinted', colour: violates ? 'bad' : 'accent' },
    { x: (from + to) / 2, y, width: Math.max(2, to - from), height: BAR_HEIGHT },
  ),
  radius: 3,
});

const drawPoint = (number: number, x: number, y: number): Shape => ({
  kind: 'box',
  style: 'filled',
  colour: cssColour('good'),
  x,
  y,
  width: Math.max(POINT_SIZE, textWidth(`${number}`, FONT.normal) + 6),
  height: POINT_SIZE,
  radius: POINT_SIZE / 2,
  lines: [{ text: `${number}`, size: FONT.normal }],
});

/**
 * Draws a labelled tick on the time axis for each start and end time. A tick whose label would overlap the previous one
 * is skipped.
 */
const drawTicks = (
  bars: readonly (Bar & { readonly y: number })[],
  axisY: number,
  width: number,
): readonly Shape[] => {
  let taken = 0;
  return bars
    .flatMap(({ from, isOpen, times = [], to, y }) => [
      { at: from, text: times[0], y },
      { at: to, text: isOpen ? '' : times[1], y },
    ])
    .sort((a, b) => a.at - b.at)
    .flatMap(({ at, text = '', y }) => {
      const { end, start, x } = placeText(text, FONT.normal, at, width);
      if (text === '' || start < taken) return [];
      taken = end;
      return [
        path(`M${at} ${y}V${axisY}`, TRACK, { isDashed: true }),
        path(`M${at} ${axisY - 4}v8`, SOFT),
        label(text, x, axisY + 16, { size: FONT.normal }),
      ];
    });
};

const drawBreak = (x: number, y: number): readonly Shape[] => [
  path(`M${x - 3} ${y}h6`, 'var(--panel)', { strokeWidth: 3 }),
  path(`M${x - 6} ${y + 7}l6 -14m6 0l-6 14`, SOFT),
];

const layOutBars = (
  bars: readonly Bar[],
  breaks: readonly number[],
  order: readonly string[],
  room: number,
): LaidOutDiagram => {
  const clients = [...new Set(bars.map(({ client }) => client))];
  const left = laneNamesWidth([...clients, 'time']);
  const byClient = clients.map((client) => bars.filter((bar) => bar.client === client));
  const needed = (size: number): number =>
    left +
    Math.max(
      ...byClient.map((own) =>
        own.reduce((sum, { text }) => sum + textWidth(text, size) + 2 * GAP, 0),
      ),
    );
  const size = 3 * needed(FONT.huge) <= room ? FONT.huge : FONT.large;
  const width = Math.max(room, needed(size));
  const xOf = scaleOf(bars, left, width - 2 * GAP);
  const scaled = bars.map((bar) => ({ ...bar, from: xOf(bar.from), to: xOf(bar.to) }));
  const rows = clients.flatMap((client) =>
    stackBars(
      scaled.filter((bar) => bar.client === client),
      size,
      width,
    ),
  );
  const yOf = (row: number): number => (row + 1) * ROW_HEIGHT - BAR_HEIGHT / 2 - 4;
  const placed = rows.flatMap((row, index) => row.map((bar) => ({ ...bar, y: yOf(index) })));
  const ordered = order.flatMap((id) => placed.find((bar) => bar.id === id) ?? []);
  const axisY = rows.length * ROW_HEIGHT + GAP;
  return {
    width,
    height: axisY + 2 * GAP,
    shapes: [
      ...rows.flatMap(([first], index) => drawLane(first?.client ?? '', yOf(index), left, width)),
      label('time', 0, axisY, { anchor: 'start', size: FONT.normal }),
      arrow({ x: left - GAP, y: axisY }, { x: width, y: axisY }, SOFT, 1),
      ...breaks.flatMap((time) => drawBreak(xOf(time), axisY)),
      ...drawTicks(placed, axisY, width),
      ...placed.flatMap((bar) => [
        { ...drawBar(bar, bar.y), tip: describeBar(bar) },
        label(bar.text, bar.x, bar.y - BAR_HEIGHT - 2, {
          size,
          colour: bar.violates ? cssColour('bad') : INK,
        }),
      ]),
      ...placeLinearizationPoints(ordered).map((x, index) =>
        drawPoint(index + 1, x, ordered[index]?.y ?? 0),
      ),
    ],
  };
};

const describeBar = ({ client, isOpen, text, times }: Bar): string =>
  `${client} ${text}${times ? ` from ${times[0]}` : ''}${isOpen ? ', without a response' : times?.[1] ? ` to ${times[1]}` : ''}.`;

/** Draws a history. A verdict adds its linearization points, or marks the operations that cannot be ordered. */
export const historyPicture = (
  title: string,
  read: HistoryRead,
  verdict: CriterionVerdict | undefined,
): ExportablePicture => {
  const [{ breaks, spans }, violating] = [
    shortenIdleTime(operationTimeSpansOf(read)),
    counterexampleIn(verdict),
  ];
  const bars = read.history.map((record, index): Bar => {
    const { client, id, outcome } = record;
    const text = read.implied?.labels[index] ?? describeOperation(record).slice(client.length + 1);
    const violates = violating.includes(id);
    return {
      from: 0,
      to: 0,
      ...spans[index],
      id,
      client,
      violates,
      isOpen: outcome === 'unknown',
      text: violates ? `✗ ${text}` : text,
    };
  });
  const order = verdict?.kind === 'holds' ? verdict.effects.map(({ id }) => id) : [];
  const notes = [
    ...(order.length > 0
      ? ['The numbers are linearization points: each operation takes effect at its point.']
      : []),
    ...(breaks.length > 0 ? ['The axis is shortened at each //.'] : []),
    ...(violating.length > 0 ? ['No legal order explains the operations marked ✗.'] : []),
    ...(bars.some(({ isOpen }) => isOpen)
      ? ['A dashed operation has no response, so it may or may not take effect.']
      : []),
  ];
  return {
    title,
    description: [...bars.map(describeBar), ...notes],
    layOut: ({ width }) =>
      withFigureBelow(
        layOutBars(bars, breaks, order, width),
        { title, diagrams: [], notes },
        width,
      ),
  };
};

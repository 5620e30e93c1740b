import {
  DUPLICATE_ROW_FLAG,
  RESCHEDULED_ROW_FLAG,
} from '../../../../session/history/message-table.ts';
import { densityOpacity } from '../density.ts';
import { lifelineWidths } from '../lanes.ts';
import { lifelinePieces } from '../lifeline-pieces.ts';
import {
  LINE_STYLES,
  lostMessageCross,
  rescheduledArrivalRing,
  type StrokeStyle,
} from '../shapes.ts';
import { type DiagramPicture, isDensityPlot, textWidth } from './picture.ts';
import {
  messageEndMarkElement,
  type SvgAttributes,
  strokedLine,
  svgElement,
  svgLine,
  textElement,
  translateGroup,
} from './svg.ts';
import { roleColoursIn } from './tones.ts';

/** The kinds of mark that occur in an image. */
interface Occurring {
  readonly epochs: ReadonlySet<number>;
  readonly leads: boolean;
  readonly paused: boolean;
  readonly down: boolean;
  readonly lost: boolean;
  readonly copies: boolean;
  readonly touched: boolean;
}

const occurringIn = (picture: DiagramPicture): Occurring => {
  const { window, lanes, history, untilMicros } = picture;
  const end = Math.min(untilMicros, window.startMicros + window.spanMicros);
  const epochs = new Set<number>();
  const found = { leads: false, paused: false, down: false };
  for (const id of lanes.ids) {
    for (const { segment } of lifelinePieces(
      history.lifelines.of(id),
      window.startMicros,
      end,
      0,
    )) {
      if (segment.epoch !== null) epochs.add(segment.epoch);
      found.leads ||= segment.leads;
      found.paused ||= segment.status === 'paused';
      found.down ||= segment.status === 'down';
    }
  }
  const isShown = history.messages.nodes.map((id) => lanes.yOf(id) !== null);
  const marked = { lost: false, copies: false, touched: false };
  history.messages.visit(
    window.startMicros,
    window.startMicros + window.spanMicros,
    (_row, from, to, _sent, _end, _arrives, epoch, lost, marks) => {
      if (!isShown[from] || !isShown[to]) return;
      if (!Number.isNaN(epoch)) epochs.add(epoch);
      marked.lost ||= lost;
      marked.copies ||= (marks & DUPLICATE_ROW_FLAG) !== 0;
      marked.touched ||= !lost && (marks & RESCHEDULED_ROW_FLAG) !== 0;
    },
  );
  if (isDensityPlot(picture))
    return { epochs, ...found, lost: false, copies: false, touched: false };
  return { epochs, ...found, ...marked };
};

/** A legend entry: a 22 by 12 pixel symbol and its meaning. */
interface LegendEntry {
  /** Null for a text-only entry. */
  readonly sign: string | null;
  readonly text: string;
}

const MAX_EPOCHS = 6;

const bar = (stroke: StrokeStyle): string => strokedLine({ x1: 0, y1: 6, x2: 22, y2: 6, stroke });

const epochEntries = (
  { colours, epochWord, lanes }: DiagramPicture,
  { epochs: all }: Occurring,
): readonly LegendEntry[] => {
  const { lives } = lifelineWidths(lanes.gap);
  const epochs = [...all].sort((one, other) => one - other);
  const entries = epochs.slice(0, MAX_EPOCHS).map((epoch) => ({
    sign: bar({ colour: colours.epoch(epoch), width: lives }),
    text: `${epochWord} ${epoch}`,
  }));
  const more = epochs.length > MAX_EPOCHS ? [{ sign: null, text: `… to ${epochs.at(-1)}` }] : [];
  return [...entries, ...more];
};

/** Explains the colours of servers without epochs. Empty if they all have the default colour. */
const toneEntries = (picture: DiagramPicture): readonly LegendEntry[] => {
  const tones = roleColoursIn(picture);
  if (tones.every(({ tone }) => tone === undefined)) return [];
  const { lives } = lifelineWidths(picture.lanes.gap);
  return tones.map(({ tone, roles }) => ({
    sign: bar({ colour: picture.colours.node({ epoch: null, tone }), width: lives }),
    // Lower case, like the rest of the legend.
    text: roles.join(', ').toLowerCase(),
  }));
};

const legendEntries = (picture: DiagramPicture): readonly LegendEntry[] => {
  const { colours, lanes, flags } = picture;
  const widths = lifelineWidths(lanes.gap);
  const found = occurringIn(picture);
  const staff = (stroke: string, more: SvgAttributes = {}) =>
    svgLine(11, 0, 11, 12, { stroke, ...more });
  const isFlagged = (...tones: readonly string[]) => flags.some(({ tone }) => tones.includes(tone));
  const possible: readonly (readonly [boolean, LegendEntry])[] = [
    [found.leads, { sign: bar({ colour: colours.ink, width: widths.leads }), text: 'leads' }],
    [
      found.paused,
      {
        sign: bar({ colour: colours.ink, width: widths.lives, ...LINE_STYLES.paused }),
        text: 'paused',
      },
    ],
    [found.down, { sign: bar({ colour: colours.soft, ...LINE_STYLES.down }), text: 'down' }],
    [isDensityPlot(picture), { sign: shades(colours.soft), text: 'few to many messages' }],
    [found.lost, { sign: messageEndMarkElement(lostMessageCross(11, 6, colours)), text: 'lost' }],
    [
      found.copies,
      { sign: bar({ colour: colours.soft, ...LINE_STYLES.duplicate }), text: 'duplicate' },
    ],
    [
      found.touched,
      {
        sign: messageEndMarkElement(rescheduledArrivalRing(11, 6, colours)),
        text: 'arrival set by hand',
      },
    ],
    [
      isFlagged('harm', 'repair', 'other'),
      { sign: staff(colours.soft, { 'stroke-dasharray': '3 3' }), text: 'intervention' },
    ],
    [
      flags.some(({ isMild }) => isMild),
      { sign: staff(colours.caution, { 'stroke-width': 2 }), text: 'not guaranteed' },
    ],
    [
      flags.some(({ isMild, tone }) => tone === 'broken' && !isMild),
      { sign: staff(colours.bad, { 'stroke-width': 2 }), text: 'broken' },
    ],
    [
      extendsPastCurrentTime(picture),
      { sign: staff(colours.ink, { 'stroke-width': 2 }), text: 'the moment shown' },
    ],
  ];
  return [
    ...epochEntries(picture, found),
    ...toneEntries(picture),
    ...possible.flatMap(([occurs, entry]) => (occurs ? [entry] : [])),
  ];
};

/** Whether the picture extends past the current time. */
export const extendsPastCurrentTime = ({
  window,
  nowMicros,
  untilMicros,
}: DiagramPicture): boolean =>
  nowMicros < untilMicros &&
  nowMicros >= window.startMicros &&
  nowMicros < window.startMicros + window.spanMicros;

/** Returns the legend's symbol for a density plot: three shades, from few messages to many. */
const shades = (fill: string): string =>
  [0.1, 0.5, 1]
    .map((share, place) =>
      svgElement('rect', {
        x: (place * 22) / 3,
        y: 0,
        width: 22 / 3,
        height: 12,
        fill,
        'fill-opacity': densityOpacity(share, 1),
      }),
    )
    .join('');

const SIGN_WIDTH = 28;
const GAP = 18;
/** Height of one row of the legend. */
const ROW_HEIGHT = 20;

/** Returns an image's legend, in as many rows as it needs, and its height in pixels. */
export const drawLegend = (
  picture: DiagramPicture,
): { readonly svg: string; readonly height: number } => {
  let x = 0;
  let row = 0;
  const parts = legendEntries(picture).map(({ sign, text }) => {
    const start = sign === null ? 0 : SIGN_WIDTH;
    const width = start + textWidth(text);
    if (x > 0 && x + width > picture.width) {
      x = 0;
      row += 1;
    }
    const label = textElement(text, { x: start, y: 10, fill: picture.colours.ink });
    const part = translateGroup(x, row * ROW_HEIGHT, `${sign ?? ''}${label}`);
    x += width + GAP;
    return part;
  });
  return { svg: parts.join('\n'), height: parts.length === 0 ? 0 : (row + 1) * ROW_HEIGHT };
};

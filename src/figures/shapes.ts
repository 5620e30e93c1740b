import { clamp } from '../sim/data/arithmetic.ts';
import type { BoxStyle, FigureBox, FigureHeading } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import { FONT, fitFirst, fitText, textWidth, wrapText } from './text.ts';

/** A width and a height, in the figure's units. */
export interface FigureSize {
  readonly width: number;
  readonly height: number;
}

/** A position, in the figure's units. */
export interface FigurePoint {
  readonly x: number;
  readonly y: number;
}

/** The part of the cluster that a shape represents. */
export interface ShapeSubject {
  readonly nodes: readonly string[];
  readonly message?: string;
  /** The index of a log entry. */
  readonly entry?: number;
  /** The text of a box, which a caption may name. */
  readonly text?: string;
}

interface ShapeBase {
  /** Identifies a shape from one moment to the next. Only shapes with an ID are animated. */
  readonly id?: string;
  readonly colour: string;
  readonly subject?: ShapeSubject;
  readonly tip?: string;
}

/** One line of text, vertically centred on its position. */
export interface TextShape extends ShapeBase, FigurePoint {
  readonly kind: 'text';
  readonly text: string;
  readonly size: number;
  readonly isBold?: boolean;
  readonly anchor?: 'start' | 'end';
}

/** A line or an area. */
export interface PathShape extends ShapeBase {
  readonly kind: 'path';
  readonly d: string;
  readonly strokeWidth: number;
  readonly fillOpacity?: number;
  readonly isDashed?: boolean;
}

/** A rounded rectangle with lines of text, centred on its position. */
export interface BoxShape extends ShapeBase, FigurePoint, FigureSize {
  readonly kind: 'box';
  readonly style: BoxStyle;
  readonly radius: number;
  readonly lines: readonly {
    readonly text: string;
    readonly size: number;
    readonly isDetail?: true;
  }[];
  readonly isMarked?: boolean;
  readonly isStruck?: boolean;
  readonly fraction?: number;
}

/** A drawing primitive. */
export type Shape = TextShape | PathShape | BoxShape;

/** A diagram after layout. It is larger than the space offered if it would not be legible otherwise. */
export interface LaidOutDiagram extends FigureSize {
  readonly shapes: readonly Shape[];
  /** Set for a log whose rows are too low for a term on a line of its own. */
  readonly isCramped?: true;
}

export const INK = 'var(--ink)';
export const SOFT = 'var(--soft)';
export const TRACK = 'var(--track)';
export const LINE_HEIGHT = 15;
/** The least height at which a heading shows its detail. */
export const DETAILED_HEADING_HEIGHT = 27;

/** Returns a text shape: small, soft and centred unless overridden. */
export const label = (
  text: string,
  x: number,
  y: number,
  overrides: Partial<TextShape> = {},
): TextShape => ({ kind: 'text', text, x, y, size: FONT.small, colour: SOFT, ...overrides });

/** Returns a path shape: a hairline unless overridden. */
export const path = (d: string, colour: string, overrides: Partial<PathShape> = {}): PathShape => ({
  kind: 'path',
  d,
  colour,
  strokeWidth: 1,
  ...overrides,
});

/** Returns the tinted background of a highlighted row or column. */
export const band = (x: number, y: number, width: number, height: number): PathShape =>
  path(`M${x} ${y}h${width}v${height}h${-width}Z`, cssColour('accent'), {
    strokeWidth: 0,
    fillOpacity: 0.08,
  });

/** Returns the path data of a cross. */
export const crossPath = ({ x, y }: FigurePoint): string => `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`;

/** Returns the path data of a cut that passes just before the given events and overshoots the outer lifelines. */
export const cutPath = (events: readonly FigurePoint[]): string => {
  const route = events.toSorted((a, b) => a.y - b.y).map(({ x, y }) => `${x - 5} ${y}`);
  return `M${route[0]}m0 -14L${route.join('L')}v14`;
};

/** Returns a straight arrow. */
export const arrow = (
  from: FigurePoint,
  to: FigurePoint,
  colour: string,
  strokeWidth: number,
): PathShape => {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const behind = (distance: number, turn: number): string =>
    `${(to.x - distance * Math.cos(angle + turn)).toFixed(1)} ${(to.y - distance * Math.sin(angle + turn)).toFixed(1)}`;
  const head = `M${behind(1.5, 0)}L${behind(8.5, 0.32)}L${behind(8.5, -0.32)}Z`;
  return path(`M${from.x} ${from.y}L${behind(3, 0)}${head}`, colour, {
    strokeWidth,
    fillOpacity: 1,
  });
};

/** Returns the width at which none of a box's text is shortened. */
export const boxWidth = ({ text, details = [] }: FigureBox): number =>
  12 +
  Math.max(textWidth(text, FONT.normal), ...details.map((each) => textWidth(each, FONT.small)));

/** Shortens `term 3` to `t3`, because the number matters most. */
export const abbreviate = (detail: string): string => detail.replace(/^(\w)\w+ (\d+)$/, '$1$2');

/** Returns a box with as much of its text as fits, on more lines if necessary. Its tooltip has the full text. */
export const box = (content: FigureBox, bounds: FigurePoint & FigureSize): BoxShape => {
  const {
    text,
    details = [],
    style = 'outlined',
    isMarked = false,
    isStruck = false,
    fraction = 0,
    nodes = [],
  } = content;
  const room = bounds.width - 4;
  const spare = bounds.height - details.length * LINE_HEIGHT;
  const sizes = [
    ...(spare >= 52 && bounds.width >= 110 ? [FONT.huge] : []),
    ...(spare >= 26 ? [FONT.large] : []),
    FONT.normal,
  ];
  const size = sizes.find((each) => textWidth(text, each) <= room - 4) ?? FONT.small;
  const linesOf = (main: readonly string[], rest: readonly string[]): BoxShape['lines'] => [
    ...main.map((line) => ({ text: line, size })),
    ...rest.map((line) => ({ text: line, size: FONT.small, isDetail: true as const })),
  ];
  const maxLines = Math.max(1, Math.floor(bounds.height / LINE_HEIGHT));
  const brief = details.map((each) =>
    textWidth(each, FONT.small) > room ? abbreviate(each) : each,
  );
  const wrapped = linesOf(
    wrapText(text, size, room),
    brief.flatMap((each) => wrapText(each, FONT.small, room)),
  );
  const lines =
    wrapped.length <= maxLines
      ? wrapped
      : linesOf(
          [fitFirst([text, (details.length === 0 && content.shortText) || text], size, room)],
          // The numbers are the part that differs, so the spaces between them and the word before them go first.
          brief.map((each) => {
            const tight = each.replace(/(?<=\d,) (?=\d)/g, '');
            return fitFirst([each, tight, tight.replace(/^[a-z]+ (?=\d)/, '')], FONT.small, room);
          }),
        );
  return {
    kind: 'box',
    ...bounds,
    style,
    isMarked,
    isStruck,
    fraction,
    radius: Math.min(6, bounds.height / 4),
    colour: cssColour(content.colour),
    lines: lines.slice(0, maxLines),
    subject: { nodes, text },
    tip: [text, ...details].join(', '),
  };
};

/** Returns the width of a column of row headings. */
export const headingsWidth = (
  headings: readonly FigureHeading[],
  available: number,
  least = 58,
): number => {
  const widths = headings.flatMap((each) => [
    textWidth(each.label, FONT.normal),
    textWidth(each.detail ?? '', FONT.small),
  ]);
  return clamp(
    Math.max(0, ...widths) + 10,
    least,
    Math.max(available / 4.5, Math.min(96, available / 3.3)),
  );
};

/** Returns a heading, with its detail below it if there is room. */
export const heading = (
  content: FigureHeading,
  { x, y, width, height }: FigurePoint & FigureSize,
  anchor?: 'start',
): readonly Shape[] => {
  const { detail = '', colour, node } = content;
  const hasDetail = detail !== '' && height >= DETAILED_HEADING_HEIGHT;
  const shared = {
    tip: detail === '' ? content.label : `${content.label}, ${detail}`,
    ...(anchor === undefined ? {} : { anchor }),
    ...(node === undefined ? {} : { subject: { nodes: [node] } }),
    ...(colour === undefined ? {} : { colour: cssColour(colour) }),
  };
  const size = textWidth(content.label, FONT.normal) > width ? FONT.small : FONT.normal;
  return [
    label(fitText(content.label, size, width), x, hasDetail ? y - 6 : y, {
      size,
      isBold: true,
      colour: INK,
      ...shared,
    }),
    ...(hasDetail ? [label(fitText(detail, FONT.small, width), x, y + 7, shared)] : []),
  ];
};

/** Returns the path data of a small circle. */
export const ringPath = ({ x, y }: FigurePoint): string =>
  `M${x - 3.5} ${y}a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0`;

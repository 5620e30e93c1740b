import { clamp } from '../sim/data/arithmetic.ts';
import type { Figure } from '../sim/protocol/figure.ts';
import { type FigureLayout, layoutFigure } from './layout.ts';
import { termsWidth } from './log-cell.ts';
import { mergeEqualRows } from './merge-rows.ts';
import { roomySequenceHeight } from './sequence.ts';
import type { FigureSize } from './shapes.ts';
import { FONT } from './text.ts';

/** In a larger space the whole figure is magnified. */
const BASE_SIZE: FigureSize = { width: 560, height: 400 };
const MAX_SCALE = 2.5;

/** The scale at which the smallest type has 20 px, which the last row of a lecture hall can read. */
export const PRESENTED_SCALE = 20 / FONT.small;

/** In a narrow space, a presented figure takes smaller type, largest first, rather than shorten its text. */
const NARROW_HALL_PIXELS = [18, 16, 15, 14, 13, 12] as const;

/** Below this scale the text is illegible, so the figure scrolls instead. */
const MIN_SCALE = 0.6;

/** A space is low if it is this many times as wide as it is high. */
const LOW_ASPECT = 1.5;

/** In a low space, a figure that is only too tall scrolls in legible type, rather than shrink below the least. */
const TALL_FIGURE_PIXELS = { least: 10, scrolling: 12 } as const;

/** The scale at which the smallest type has 11 px. */
const MIN_PHONE_SCALE = 11 / FONT.small;

/** More logs than this keep their type size. Equal ones share a row, and the rest scroll. */
const MAX_SHRUNK_LOGS = 5;

/** The factors tried for a figure that leaves room, largest first. */
const ENLARGEMENTS = [1.6, 1.25] as const;

/** The height in CSS pixels from which an enlarged timeline still has room for all its rows. */
const TALL_SPACE = 440;
/** A wide timeline has its legend on one line, and needs less. */
const WIDE_SPACE: FigureSize = { width: 680, height: 360 };

/** The factor by which a figure that is too large shrinks at each attempt. */
const REDUCTION = 0.92;

/** The factors tried for a figure whose values are shortened, largest first. */
const REDUCTIONS = [REDUCTION, FONT.small / FONT.normal] as const;

/** A figure's layout, and the CSS pixels per unit at which to draw it. */
export interface FittedFigure {
  readonly layout: FigureLayout;
  readonly scale: number;
}

/** Returns a layout's text, with only the line breaks inside boxes. */
const textOf = ({ sections }: FigureLayout): string =>
  sections
    .flatMap(({ shapes }) => shapes)
    .flatMap((shape) => {
      if (shape.kind === 'box') return shape.lines.map(({ text }) => text).join('\n');
      return shape.kind === 'text' ? shape.text : [];
    })
    .join(' ');

/** Returns the text that a layout shortened. An ellipsis that the protocol wrote is also in the tooltip. */
export const shortenedText = ({ sections }: FigureLayout): readonly string[] =>
  sections
    .flatMap(({ shapes }) => shapes)
    .flatMap((shape) =>
      (shape.kind === 'box' ? shape.lines : shape.kind === 'text' ? [shape] : [])
        .map(({ text }) => text)
        .filter((text) => text.endsWith('…') && !shape.tip?.includes(text)),
    );

const hasShortenedValue = (layout: FigureLayout): boolean => shortenedText(layout).length > 0;

/** A log's terms come first, so its notes and then its legend give way to them. */
const layoutForTerms = (figure: Figure, space: FigureSize): FigureLayout => {
  const whole = layoutFigure(figure, space);
  const [main, ...others] = figure.diagrams;
  const fits = ({ height }: FigureLayout): boolean => height <= space.height + 0.5;
  const isRoomy = (layout: FigureLayout): boolean => fits(layout) && !layout.sections[0]?.isCramped;
  if (main?.kind !== 'grid' || termsWidth(main) === 0 || isRoomy(whole)) return whole;
  const { legend: _, ...grid } = main;
  const bare = layoutFigure({ ...figure, diagrams: [grid, ...others], notes: [] }, space);
  const layouts = [whole, layoutFigure({ ...figure, notes: [] }, space), bare];
  return layouts.find(isRoomy) ?? layouts.find(fits) ?? bare;
};

const layoutAt = (figure: Figure, { width, height }: FigureSize, scale: number): FittedFigure => ({
  scale,
  layout: layoutForTerms(figure, { width: width / scale, height: height / scale }),
});

const fitsIn = ({ layout, scale }: FittedFigure, space: FigureSize): boolean =>
  layout.width * scale <= space.width + 1 && layout.height * scale <= space.height + 1;

/** Returns whether a figure fits a space with type of 20 px, and shortens at most so many lines. */
export const fitsInHall = (figure: Figure, space: FigureSize, maxShortened = Infinity): boolean => {
  const fitted = layoutAt(figure, space, PRESENTED_SCALE);
  return fitsIn(fitted, space) && shortenedText(fitted.layout).length <= maxShortened;
};

/** Returns the number of lines in a figure's cells with type of 20 px. Outside a log, low cells drop their details. */
export const countCellLinesInHall = (figure: Figure, space: FigureSize): number =>
  layoutAt(figure, space, PRESENTED_SCALE)
    .layout.sections.flatMap(({ shapes }) => shapes)
    .flatMap((shape) => (shape.kind === 'box' ? shape.lines : [])).length;

/** Returns the number of lines that a figure shortens with type of 20 px. */
export const countShortenedInHall = (figure: Figure, space: FigureSize): number =>
  shortenedText(layoutAt(figure, space, PRESENTED_SCALE).layout).length;

/** Leaves out the messages below another diagram if a low space would squeeze them. The space-time diagram still has them. */
const withoutSqueezedSequence = (figure: Figure, space: FigureSize): Figure => {
  const [main, sequence, ...others] = figure.diagrams;
  if (main === undefined || sequence?.kind !== 'sequence' || others.length > 0) return figure;
  if (space.width <= LOW_ASPECT * space.height) return figure;
  // The sections are the first diagram, its legend and then the sequence.
  const height = layoutFigure(figure, space).sections[2]?.height ?? 0;
  return height < roomySequenceHeight(sequence) ? { ...figure, diagrams: [main] } : figure;
};

/**
 * Scales a figure to a space: down until all of it fits, a little further if that shows its values in
 * full, or up as long as that costs none of its text.
 */
export const fitFigure = (whole: Figure, space: FigureSize, isPresented = false): FittedFigure => {
  const figure = isPresented ? whole : withoutSqueezedSequence(whole, space);
  const at = (scale: number): FittedFigure => layoutAt(figure, space, scale);
  const fits = (fitted: FittedFigure): boolean => fitsIn(fitted, space);
  const natural = Math.min(space.width / BASE_SIZE.width, space.height / BASE_SIZE.height);
  let fitted = at(clamp(natural, isPresented ? PRESENTED_SCALE : 1, MAX_SCALE));
  const isWhole = (each: FittedFigure): boolean => fits(each) && !hasShortenedValue(each.layout);
  if (isPresented && natural < PRESENTED_SCALE && !isWhole(fitted))
    for (const pixels of NARROW_HALL_PIXELS) {
      const smaller = at(pixels / FONT.small);
      if (isWhole(smaller)) return smaller;
    }
  if (!fits(fitted)) {
    if (isPresented && fitsInHall(figure, space)) return at(PRESENTED_SCALE);
    const [grid, ...others] = figure.diagrams;
    const isManyLogs =
      grid?.kind === 'grid' && grid.log !== undefined && grid.rows.length > MAX_SHRUNK_LOGS;
    if (isManyLogs && !fits(at(1)))
      return layoutAt({ ...figure, diagrams: [mergeEqualRows(grid), ...others] }, space, 1);
    while (!fits(fitted) && fitted.scale > MIN_SCALE)
      fitted = at(Math.max(isManyLogs ? 1 : MIN_SCALE, fitted.scale * REDUCTION));
    const isLow = !isPresented && space.width > LOW_ASPECT * space.height;
    if (!isLow || fitted.scale * FONT.small >= TALL_FIGURE_PIXELS.least) return fitted;
    const scrolling = at(TALL_FIGURE_PIXELS.scrolling / FONT.small);
    return fitsIn(scrolling, { ...space, height: Number.POSITIVE_INFINITY }) ? scrolling : fitted;
  }
  if (hasShortenedValue(fitted.layout)) {
    for (const factor of REDUCTIONS) {
      const smaller = at(Math.max(isPresented ? PRESENTED_SCALE : 0, fitted.scale * factor));
      if (isWhole(smaller)) return smaller;
    }
    return fitted;
  }
  // A timeline's rows have a greatest height, so in a tall space only larger type fills it.
  const isRoomy =
    space.height >= TALL_SPACE ||
    (space.width >= WIDE_SPACE.width && space.height >= WIDE_SPACE.height);
  if (!isPresented && isRoomy && figure.diagrams[0]?.kind === 'timeline') {
    const larger = at(Math.min(MAX_SCALE, fitted.scale * ENLARGEMENTS[1]));
    if (isWhole(larger)) return larger;
  }
  // Diagrams with a time axis already fill their space.
  if (figure.diagrams.some(({ kind }) => ['sequence', 'series', 'timeline'].includes(kind)))
    return fitted;
  const text = textOf(fitted.layout);
  for (const factor of ENLARGEMENTS) {
    const larger = at(Math.min(MAX_SCALE, fitted.scale * factor));
    if (fits(larger) && textOf(larger.layout) === text) return larger;
  }
  return fitted;
};

/** Scales a figure to a phone, where one that is only too tall scrolls rather than shrink below 11 px. */
export const fitFigureOnPhone = (figure: Figure, space: FigureSize): FittedFigure => {
  const fitted = fitFigure(figure, space);
  if (fitted.scale >= MIN_PHONE_SCALE) return fitted;
  const scrolling = layoutAt(withoutSqueezedSequence(figure, space), space, MIN_PHONE_SCALE);
  const isWideEnough =
    fitsIn(scrolling, { ...space, height: Number.POSITIVE_INFINITY }) &&
    shortenedText(scrolling.layout).length <= shortenedText(fitted.layout).length;
  return isWideEnough ? scrolling : fitted;
};

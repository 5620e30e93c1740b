import { FONT, fitText, textWidth, wrapText } from '../../../figures/text.ts';
import type { Mark, Phrase, RunColumn } from './model.ts';

const PAD = 5;
const GAP = 7;
/** The least width of an arrow. */
const FLIGHT = 26;
const MIN_WIDTH = 50;
const MAX_WIDTH = 150;

/** A mark between two positions of the strip. */
export interface PlacedMark {
  readonly mark: Mark;
  readonly left: number;
  readonly right: number;
  readonly lines: readonly string[];
}

/** A column of the strip. Its heading is centred over its arrows. */
export interface PlacedColumn extends Pick<RunColumn, 'isAction' | 'apart'> {
  readonly left: number;
  readonly centre: number;
  readonly right: number;
  readonly lines: readonly Phrase[];
  readonly marks: readonly PlacedMark[];
}

const widthOf = (lines: readonly string[]): number =>
  1.04 * Math.max(0, ...lines.map((line) => textWidth(line, FONT.small)));

/** Wraps a text as narrowly as a number of lines allows. */
const wrapNarrowly = (text: string, most: number, least: number): readonly string[] => {
  let width = Math.min(MAX_WIDTH, Math.max(least, widthOf(text.split(' '))));
  while (width < MAX_WIDTH && wrapText(text, FONT.small, width).length > most) width += 4;
  const lines = wrapText(text, FONT.small, width);
  // A message's name stands alone if the rest fits below it.
  const named = text.split(/ (.*)/, 2);
  return lines.length === 2 && widthOf(named) <= widthOf(lines) ? named : lines;
};

const noteLines = (text: string): readonly string[] => {
  const [first = '', ...rest] = wrapNarrowly(text, 2, 58);
  return rest.length === 0 ? [first] : [first, fitText(rest.join(' '), FONT.small, MAX_WIDTH)];
};

/** Lays the columns out in one long strip, each mark after the previous one of its node and after its cause. */
export const layoutStrip = (columns: readonly RunColumn[]): readonly PlacedColumn[] => {
  let right = 0;
  return columns.map((column) => {
    const left = right;
    const lines = column.heading.flatMap((phrase) =>
      wrapNarrowly(phrase.text, phrase.isDetail ? 1 : 2, MIN_WIDTH + 10).map((text) => ({
        ...phrase,
        text,
      })),
    );
    const width =
      lines.length && Math.max(MIN_WIDTH, widthOf(lines.map(({ text }) => text)) + 2 * PAD);
    const last = new Map<string, PlacedMark>();
    const starts = new Map<string, number>();
    const marks = column.marks.map((mark, index): PlacedMark => {
      const before = mark.kind === 'in flight' ? undefined : last.get(mark.node);
      const isAttached =
        mark.kind === 'send'
          ? before?.mark.kind !== 'send' || before.mark.event === mark.event
          : 'text' in mark && before?.mark.kind === 'delivered';
      // Extra room shows that a message came too late, or was overtaken.
      const isLate =
        'message' in mark &&
        mark.kind !== 'send' &&
        before !== undefined &&
        ('text' in before.mark ||
          before.mark.kind === 'send' ||
          ('message' in before.mark &&
            starts.has(before.mark.message) &&
            !starts.has(mark.message)));
      const gap = isLate ? 3 * GAP : GAP;
      let x = before ? before.right + (isAttached ? 2 * Number('text' in mark) : gap) : left + PAD;
      const later = column.marks.slice(index + 1).filter(({ node }) => node === mark.node);
      const sendsLater = later.some(({ kind }) => kind === 'send');
      // Arrivals and notes go to the right edge, clear of the column's arrows.
      const edge = sendsLater ? 0 : left + width - PAD;
      if (mark.kind === 'send') starts.set(mark.message, x);
      else if ('message' in mark) {
        const start = starts.get(mark.message);
        const note = later.findIndex((each) => 'text' in each);
        const room = GAP * (note < 0 ? later.length : note);
        if (start !== undefined) x = Math.max(x, start + FLIGHT, edge - room);
        else if (note === 0 && !column.isAction) x = Math.max(x, edge);
        else if (column.isAction && starts.size === 0) x = Math.max(x, left + width / 2 + 2 * GAP);
      } else if ('text' in mark) x = Math.max(x, isAttached ? 0 : edge);
      else x = Math.max(x, left + width / 2);
      const text = 'text' in mark ? noteLines(mark.text) : [];
      const placed = { mark, left: x, right: x + (text.length && widthOf(text) + 8), lines: text };
      last.set(mark.node, placed);
      return placed;
    });
    right = Math.max(
      left + width,
      ...marks.map((each) => each.right + (each.lines.length ? 0 : PAD)),
    );
    return { ...column, left, centre: left + width / 2, right, lines, marks };
  });
};

/** Breaks the strip into rows of similar width, preferably before an action and where no arrow crosses. */
export const breakRows = (
  columns: readonly PlacedColumn[],
  count: number,
  crossings: (x: number) => number,
): readonly (readonly PlacedColumn[])[] => {
  const [left, right] = [columns[0]?.left ?? 0, columns.at(-1)?.right ?? 0];
  if (count === 1 || columns.length < 2) return [columns];
  const costs = columns.map(
    (each, index) =>
      Math.abs(each.left - left - (right - left) / count) +
      (columns[index - 1]?.lines.length === 0 && !each.isAction ? 60 : 0) +
      (each.isAction ? 0 : 90) +
      40 * crossings(each.left),
  );
  const at = costs.indexOf(Math.min(...costs.slice(1)), 1);
  return [columns.slice(0, at), ...breakRows(columns.slice(at), count - 1, crossings)];
};

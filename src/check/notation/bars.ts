import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import type { Scan, TypedOperation } from './operations.ts';

/** The first and last column of a bar. The last is infinite if the bar trails off. */
export type BarColumnSpan = readonly [start: number, end: number];

const OPENING = '[|[({<⟨├⊢←]';
const CLOSING = '[|\\])}>⟩┤⊣→]';
const DASH = '[-–—─=_~]';
/** Arrowheads are left out, because they also join operations and end time lines. */
const MARK = /[|[\](){}<⟨⟩├┤⊢⊣←]/g;
const EMPTY_BAR = new RegExp(`${OPENING}[-–—─=_~.]+${CLOSING}|\\[ +\\]`, 'g');
const DASHES = new RegExp(`${DASH}{2,}`, 'g');
const EXAMPLE = '|--W(x)1--|';

/** Matches a character that is neither part of a bar nor a separator. */
export const NOT_DRAWING = /[^\s,;.…|[\](){}<>⟨⟩├┤⊢⊣←→⟶⇒–—─=_~-]/;

/** Returns whether a text has dashes that could be part of a bar. */
export const hasDashes = (text: string): boolean => text.search(DASHES) >= 0;

/** Returns whether a text has something that could be the end of a bar. */
export const hasMarks = (text: string): boolean => text.search(MARK) >= 0;

const spansOf = (text: string, pattern: RegExp): readonly BarColumnSpan[] =>
  [...text.matchAll(pattern)].map((match) => [match.index, match.index + match[0].length - 1]);

/** Reads bars that are drawn apart from their operations. Null unless there are exactly `count`. */
export const readEmptyBars = (text: string, count: number): readonly BarColumnSpan[] | null => {
  const marks = spansOf(text, MARK).map(([column]) => column);
  const bars = spansOf(text, marks.length === 0 ? DASHES : EMPTY_BAR);
  if (bars.length === count && !hasMarks(text.replace(EMPTY_BAR, ''))) return bars;
  const sharesEnds = marks.length === count + 1 && /^\s*\|(?:[-─=_]+\|)+\s*$/.test(text);
  return sharesEnds ? marks.slice(1).map((end, index) => [marks[index] ?? 0, end]) : null;
};

/** The text on each side of an operation, up to its neighbours. */
const sidesOf = ({ operations, rest }: Scan, index: number): readonly [string, string] => [
  rest.slice((operations[index - 1]?.to ?? -1) + 1, operations[index]?.from),
  rest.slice((operations[index]?.to ?? 0) + 1, operations[index + 1]?.from),
];

const reversed = (text: string): string => text.split('').reverse().join('');

/** Returns the distance to the end of a bar, given the text that leads away from its operation. */
const distanceTo = (mark: string, side: string, hasNeighbour: boolean): number | null => {
  const [match, gap = '', end] = new RegExp(`^([-–—─=_~.\\s]*)(${mark})`).exec(side) ?? [];
  if (match === undefined) return null;
  // In `W(x)1  |--R(x)1--|`, the mark belongs to the neighbour.
  const isNeighbours =
    hasNeighbour &&
    end === '|' &&
    gap.trim() === '' &&
    /^[-–—─=_~][-–—─=_~\s]*$/.test(side.slice(match.length));
  return isNeighbours ? null : match.length;
};

const readBar = (
  scan: Scan,
  operation: TypedOperation,
  index: number,
  line: number,
): BarColumnSpan | null => {
  const { from, kind, text, to } = operation;
  const [before, after] = sidesOf(scan, index);
  const left = distanceTo(OPENING, reversed(before), index > 0);
  if (left === null) return null;
  // A bar may end in an arrowhead and a mark: `|<--W(x)1-->|`.
  const start = from - left - (/\|[<←]$/.test(before.slice(0, before.length - left + 1)) ? 1 : 0);
  const right = distanceTo(CLOSING, after, index < scan.operations.length - 1);
  if (right !== null) return [start, to + right + (/^[>→]\|/.test(after.slice(right - 1)) ? 1 : 0)];
  if (/(?:\.\.\.|…)$/.test(after.trimEnd()) && kind === 'write')
    return [start, Number.POSITIVE_INFINITY];
  throw new BadInput(
    line,
    `the bar of ${excerpt(text)} is not closed; give each operation its own bar, as in ${EXAMPLE}, or end it with "..." if a write never returns`,
  );
};

/** Returns whether pipes only separate the operations, as in `W(x)1 | R(x)1`. */
export const isSeparatedByPipes = ({ operations, rest }: Scan): boolean =>
  /^[\s|]+$/.test(rest) && !rest.slice(0, operations[0]?.from).includes('|');

/** Returns whether one pair of brackets holds a list of operations, as in `[W(x)1, R(x)1]`. */
const isList = ({ operations, rest }: Scan): boolean =>
  operations.length > 1 && /^\s*[[({<⟨][\s,;]*[\])}>⟩]\s*$/.test(rest);

/**
 * Finds the bar or brackets of each operation in a row, or null for one without.
 * @throws BadInput if a bar has only one end, or no operation
 */
export const readBars = (scan: Scan, line: number): readonly (BarColumnSpan | null)[] => {
  const { operations, rest } = scan;
  if (!hasMarks(rest) || isSeparatedByPipes(scan) || isList(scan))
    return operations.map(() => null);
  const beside = readEmptyBars(rest, operations.length);
  const encloses = ([start, end]: BarColumnSpan, index: number): boolean =>
    start < (operations[index]?.from ?? 0) && end > (operations[index]?.to ?? 0);
  if (beside !== null && !beside.some(encloses)) return beside;
  const bars = operations.map((each, index) => readBar(scan, each, index, line));
  const ends = new Set(bars.flatMap((bar) => (bar ? [...bar, bar[0] + 1, bar[1] - 1] : [])));
  const [unused] = spansOf(rest, MARK).find(([column]) => !ends.has(column)) ?? [];
  if (unused === undefined) return bars;
  throw new BadInput(
    line,
    `the "${rest[unused]}" in column ${unused + 1} is not an end of an operation’s bar; draw each as in ${EXAMPLE}`,
  );
};

/** Reads bars without ends, as in `--W(x)1--`. Null unless every operation has dashes of its own. */
export const readDashes = (scan: Scan): readonly BarColumnSpan[] | null => {
  const reach = (side: string): number =>
    new RegExp(`^ ?${DASH}+[>→]?`).exec(side)?.[0].length ?? 0;
  const spans = scan.operations.map(({ from, to }, index): BarColumnSpan => {
    const [before, after] = sidesOf(scan, index);
    const left = reach(reversed(before));
    // In `W(x)1 --> R(x)1`, the arrow only joins two operations.
    const isArrow = left === 0 && /^ ?[-–—─=]+[>→]/.test(after);
    return [from - left, to + (isArrow ? 0 : reach(after))];
  });
  const isOwn = spans.every(([start], index) => start > (spans[index - 1]?.[1] ?? -1));
  const isDrawn = spans.every(
    ([start, end], index) => end - start >= (scan.operations[index]?.text.length ?? 0),
  );
  return isOwn && isDrawn ? spans : null;
};

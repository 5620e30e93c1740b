import { excerpt } from '../../text/characters.ts';
import { withDecimalPoint } from '../../text/numbers.ts';
import { type ExactTime, parseExactTime } from '../../text/time.ts';
import { BadCell, type TypedTableCell } from './cell.ts';

/** A start, and an end unless the operation never returns, and how both were typed. */
export type Period = readonly [
  start: bigint,
  end: bigint | null,
  startText: string,
  endText: string,
];

const parseLabel = (text: string, unit = ''): ExactTime | null =>
  parseExactTime(
    text
      .normalize('NFKC')
      .replace(/^(?:time|t|step|slot|op|operation|event|[@#(]) ?[=_]? ?|[.):]$/gi, ''),
    unit,
  );

/** Returns whether a text is a time or a step's number: `3`, `t3`, `t = 1.5 s` or `10:30`. */
export const isTime = (text: string): boolean =>
  parseLabel(text) !== null || /^\d+,\d+$/.test(text);

/** Returns a reader for the times of one text, which throws a BadCell unless all can be compared. */
export const createTimeReader = (): ((cell: TypedTableCell, unit?: string) => ExactTime) => {
  let first: readonly [string, ExactTime] | undefined;
  return (cell, unit) => {
    const { text } = cell;
    const time = parseLabel(text, unit);
    if (time === null) {
      if (withDecimalPoint(text.replace(/[^\d,]/g, '')) === null)
        throw new BadCell(
          cell,
          `the comma in ${excerpt(text)} is ambiguous; write ${excerpt(text.replace(',', ''))} or ${excerpt(text.replace(',', '.'))}`,
        );
      throw new BadCell(
        cell,
        `${text === '' ? 'a time is missing' : `${excerpt(text)} is not a time`}; write a number, such as 3 or 1.5 s`,
      );
    }
    if (time.ticks === 0n) return time;
    first ??= [text, time];
    if (first[1].form === time.form) return time;
    throw new BadCell(
      cell,
      `the times ${excerpt(first[0])} and ${excerpt(text)} cannot be compared; write all times in the same form, each with a unit or none`,
    );
  };
};

/** Returns a function that replaces these periods' times by their ranks, since a number would round them. */
export const rankPeriods = (
  periods: readonly Period[],
): ((period: Period) => readonly [number, number]) => {
  const sorted = periods
    .flatMap(([start, end]) => (end === null ? [start] : [start, end]))
    .sort((a, b) => (a < b ? -1 : Number(a > b)));
  // As keys, big integers with the same low bits would collide.
  const ranks = new Map(sorted.map((time, rank) => [String(time), rank]));
  return ([start, end]) => [
    ranks.get(String(start)) ?? 0,
    ranks.get(String(end)) ?? Number.POSITIVE_INFINITY,
  ];
};

import { describeMicros } from '../../../../check/describe.ts';
import { layOutIntervals } from '../../../../check/notation/format-intervals.ts';
import type { HistoryRead } from '../../../../check/recorded/read-history.ts';

/** An operation's extent on the time axis. `times` has the labels of its start and end, if the history states them. */
export interface OperationTimeSpan {
  readonly from: number;
  /**
   * The end of the operation. It is infinite if the operation never returned, and so may take effect at any later time.
   */
  readonly to: number;
  readonly times?: readonly [start: string, end: string];
}

const measure = ({ history, implied, isTimed }: HistoryRead): readonly OperationTimeSpan[] => {
  if (implied === undefined)
    return history.map(({ completedAtMicros, invokedAtMicros: from }) => {
      const to = completedAtMicros ?? from;
      return { from, to, ...(isTimed && { times: [describeMicros(from), describeMicros(to)] }) };
    });
  const { intervals, labels, timing } = implied;
  const periods = intervals.flatMap(({ period }) => (period ? [period] : []));
  // Times are made relative to the first one before they become numbers, because an absolute date is too large for a
  // number to keep its precision.
  const origin = periods[0]?.[0] ?? 0n;
  if (periods.length === intervals.length)
    return periods.map(([start, end, ...times]) => ({
      from: Number(start - origin),
      to: Number((end ?? start) - origin),
      times,
    }));
  return timing === 'bars' || timing === 'columns'
    ? intervals.map(({ end, start }) => ({ from: start, to: end }))
    : layOutIntervals(history, labels).map(([from, to]) => ({ from, to }));
};

/** Places each operation by its stated times, or else as it was drawn, or else by its order. */
export const operationTimeSpansOf = (read: HistoryRead): readonly OperationTimeSpan[] =>
  measure(read).map((span, index) =>
    read.history[index]?.outcome === 'unknown' ? { ...span, to: Number.POSITIVE_INFINITY } : span,
  );

/**
 * Chooses a linearization point inside each of these finite spans. The points are in the given order, and are spread as
 * evenly as the spans allow.
 */
export const placeLinearizationPoints = (
  ordered: readonly OperationTimeSpan[],
): readonly number[] => {
  let previous = Number.NEGATIVE_INFINITY;
  return ordered.map(({ from }, index) => {
    const earliest = Math.max(previous, from);
    const steps = ordered.slice(index).map(({ to }, ahead) => (to - earliest) / (ahead + 2));
    previous = earliest + Math.min(...steps);
    return previous;
  });
};

/**
 * The smallest share of the axis at which an operation is still visible. A shorter bar is hidden by its linearization
 * point.
 */
const MIN_VISIBLE_SHARE = 0.04;

/**
 * Shortens the long stretches in which no operation starts or ends, if an operation would otherwise be too short to
 * see. The order of all times is preserved. `breaks` has the middle of each shortened stretch.
 */
export const shortenIdleTime = <Bar extends OperationTimeSpan>(
  spans: readonly Bar[],
): { readonly spans: readonly Bar[]; readonly breaks: readonly number[] } => {
  const times = [...new Set(spans.flatMap(({ from, to }) => [from, to]))]
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const lengths = spans.map(({ from, to }) => to - from).filter((length) => length > 0);
  const [first = 0] = times;
  const hidden = lengths.filter(
    (length) => length < MIN_VISIBLE_SHARE * ((times.at(-1) ?? 0) - first),
  );
  if (hidden.length === 0) return { spans, breaks: [] };
  const kept = Math.max(...hidden);
  const breaks: number[] = [];
  const positions = new Map<number, number>();
  let position = 0;
  for (const [index, time] of times.entries()) {
    const gap = time - (times[index - 1] ?? time);
    const isLong = gap > 3 * kept;
    if (isLong) breaks.push(position + kept / 2);
    position += isLong ? kept : gap;
    positions.set(time, position);
  }
  const move = (time: number): number => positions.get(time) ?? time;
  return {
    spans: spans.map((span) => ({ ...span, from: move(span.from), to: move(span.to) })),
    breaks,
  };
};

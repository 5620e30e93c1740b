import { describeOperation } from '../../../check/describe.ts';
import type { HistoryOperation } from '../../../check/history.ts';

/** One recorded operation as a bar. Positions are ranks in the order of invocations and responses. */
export interface RecordedOperationBar {
  readonly id: string;
  readonly client: string;
  readonly from: number;
  readonly to: number;
  readonly outcome: HistoryOperation['outcome'];
  /** The bar's label, such as `read x = 7`. */
  readonly text: string;
  /** Whether it is part of the counterexample. */
  readonly violates: boolean;
}

/** The chart data for a recorded history. */
export interface RecordedChart {
  /** In the order in which they first appear. */
  readonly clients: readonly string[];
  readonly bars: readonly RecordedOperationBar[];
  /** The number of horizontal positions. */
  readonly length: number;
  /** The number of operations omitted before and after those drawn. */
  readonly left: readonly [before: number, after: number];
}

/** The maximum number of operations drawn: those around the violation, or else the first ones. */
const MAX_BARS = 600;

/**
 * Lays out operations by event order, since timestamps may be missing or too uneven to plot.
 * `violating` holds the IDs in the counterexample.
 */
export const recordedChart = (
  history: readonly HistoryOperation[],
  violating: readonly string[],
): RecordedChart => {
  const ordered = history.toSorted((a, b) => a.invokedAtMicros - b.invokedAtMicros);
  const wrong = ordered.findLastIndex(({ id }) => violating.includes(id));
  const first = Math.max(0, Math.min(wrong - MAX_BARS / 2, ordered.length - MAX_BARS));
  const drawn = ordered.slice(first, first + MAX_BARS);
  const moments = drawn.flatMap(({ completedAtMicros, id, invokedAtMicros }) => [
    { id, atMicros: invokedAtMicros, isEnd: false },
    ...(completedAtMicros === null ? [] : [{ id, atMicros: completedAtMicros, isEnd: true }]),
  ]);
  moments.sort((a, b) => a.atMicros - b.atMicros || Number(a.isEnd) - Number(b.isEnd));
  const placeOf = new Map(moments.map(({ id, isEnd }, place) => [`${isEnd} ${id}`, place]));
  const length = moments.length + 1;
  return {
    clients: [...new Set(drawn.map(({ client }) => client))],
    bars: drawn.map((record) => ({
      id: record.id,
      client: record.client,
      from: placeOf.get(`false ${record.id}`) ?? 0,
      to: placeOf.get(`true ${record.id}`) ?? length,
      outcome: record.outcome,
      text: describeOperation(record).slice(record.client.length + 1),
      violates: violating.includes(record.id),
    })),
    length,
    left: [first, ordered.length - first - drawn.length],
  };
};

/**
 * Returns the left edge of a view that is `room` positions wide. It starts before the counterexample's
 * first operation, unless that would hide the violating response.
 */
export const initialScrollPosition = (
  bars: readonly RecordedOperationBar[],
  room: number,
): number => {
  const wrong = bars.filter(({ violates }) => violates);
  const [first] = wrong;
  const last = wrong.at(-1);
  if (first === undefined || last === undefined) return 0;
  return Math.max(0, first.from - 1, Math.min(last.from - 1, last.to + 1 - room));
};

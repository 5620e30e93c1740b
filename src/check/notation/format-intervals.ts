import type { HistoryOperation } from '../history.ts';
import type { BarColumnSpan } from './bars.ts';
import type { WrittenHistory } from './read-notation.ts';

/** The width of a bar without its label: `|-` and `-|`. */
const ENDS = 4;

/** Gives each operation its first and last column, so that its label fits and exactly the concurrent ones overlap. */
export const layOutIntervals = (
  history: readonly HistoryOperation[],
  labels: readonly string[],
): readonly BarColumnSpan[] => {
  const moments = history
    .flatMap(({ completedAtMicros, invokedAtMicros }, index) => [
      { index, isEnd: false, time: invokedAtMicros },
      { index, isEnd: true, time: completedAtMicros ?? Number.MAX_SAFE_INTEGER },
    ])
    .sort((a, b) => a.time - b.time);
  const spans: BarColumnSpan[] = history.map(() => [0, 0]);
  let [lastStart, lastEnd] = [0, -2];
  for (const { index, isEnd } of moments) {
    if (!isEnd) lastStart = lastEnd + 2;
    const start = isEnd ? (spans[index]?.[0] ?? 0) : lastStart;
    const least = start + (labels[index]?.length ?? 0) + ENDS - 1;
    if (isEnd) lastEnd = Math.max(lastEnd, lastStart + ENDS, least);
    spans[index] = [start, lastEnd];
  }
  return spans;
};

/** Draws a history as bars, one line for each process. `readNotation` reads the drawing back. */
export const formatIntervals = ({
  history,
  labels,
}: Pick<WrittenHistory, 'history' | 'labels'>): readonly string[] => {
  const rows = new Map(history.map(({ client }) => [client, '']));
  const bars = layOutIntervals(history, labels).map((span, index) => ({ span, index }));
  for (const { span, index } of bars.sort((a, b) => a.span[0] - b.span[0])) {
    const { client = '', completedAtMicros } = history[index] ?? {};
    const drawn = `|-${labels[index]}`.padEnd(span[1] - span[0], '-');
    const end = completedAtMicros === null ? '...' : '|';
    rows.set(client, `${rows.get(client)?.padEnd(span[0])}${drawn}${end}`);
  }
  const margin = Math.max(...[...rows.keys()].map(({ length }) => length)) + 2;
  return [...rows].map(([client, row]) => `${`${client}:`.padEnd(margin)}${row}`);
};

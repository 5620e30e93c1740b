import { formatInteger } from '../../kit/presentation/words.ts';
import { markdownTable } from '../../scenario/table.ts';
import type { BenchmarkFigure, BenchmarkUnit } from './case.ts';
import type { Results } from './turns.ts';

/** Smaller differences are never marked, because two processes differ by this much with the same code. */
const NOISE_RATIO = 1.1;

const MEBIBYTE = 1_048_576;
const ABSENT = '–';

const threeDigits = (value: number): string =>
  value < 100 ? value.toPrecision(3) : formatInteger(Number(value.toPrecision(3)));

const formats: Readonly<Record<BenchmarkUnit, (value: number) => string>> = {
  'per second': threeDigits,
  ms: (value) => (value < 1_000 ? `${threeDigits(value)} ms` : `${threeDigits(value / 1_000)} s`),
  bytes: (value) =>
    value < MEBIBYTE ? `${threeDigits(value)} bytes` : `${threeDigits(value / MEBIBYTE)} MiB`,
  ratio: threeDigits,
  count: formatInteger,
};

/** The best and the median turn of one figure. */
interface Summary {
  readonly unit: BenchmarkUnit;
  readonly best: number;
  readonly median: number;
}

const summarize = (
  figures: readonly BenchmarkFigure[],
  row: string,
  column: string,
): Summary | null => {
  const turns = figures
    .filter((figure) => figure.row === row && figure.column === column)
    .sort((one, other) => (one.value - other.value) * (one.unit === 'per second' ? -1 : 1));
  const [best] = turns;
  const median = turns[Math.floor(turns.length / 2)];
  return best && median ? { unit: best.unit, best: best.value, median: median.value } : null;
};

const formatBest = (summary: Summary | null): string =>
  summary === null ? ABSENT : formats[summary.unit](summary.best);

/** Formats how many times better this checkout is, and marks a loss that noise does not explain. */
const formatGain = (current: Summary | null, earlier: Summary | null): string => {
  if (current === null || earlier === null) return ABSENT;
  const { best, unit } = current;
  const gainOver = (value: number): number => (unit === 'per second' ? best / value : value / best);
  const gain = gainOver(earlier.best);
  if (!Number.isFinite(gain)) return ABSENT;
  const isWorse = gain * NOISE_RATIO < 1 && gainOver(earlier.median) < 1;
  const loss = unit === 'ms' || unit === 'per second' ? 'slower' : 'larger';
  return isWorse ? `**${gain.toFixed(2)} ${loss}**` : gain.toFixed(2);
};

const distinct = (values: readonly string[]): readonly string[] => [...new Set(values)];

/** Formats the best turn of each figure. With earlier commits, each figure gets a row that compares them. */
export const figureTable = (
  title: string,
  current: Results,
  earlier: readonly Results[],
): string => {
  const rows = distinct(current.figures.map(({ row }) => row));
  const columns = distinct(current.figures.map(({ column }) => column));
  if (earlier.length === 0) {
    return markdownTable(
      [title, ...columns],
      rows.map((row) => [
        row,
        ...columns.map((column) => formatBest(summarize(current.figures, row, column))),
      ]),
    );
  }
  const compare = (row: string, column: string): readonly string[][] => {
    const summary = summarize(current.figures, row, column);
    const cells = earlier
      .map(({ figures }) => summarize(figures, row, column))
      .flatMap((other) => [formatBest(other), formatGain(summary, other)]);
    return summary === null ? [] : [[`${row}: ${column}`, formatBest(summary), ...cells]];
  };
  return markdownTable(
    [title, current.name, ...earlier.flatMap(({ name }) => [name, 'gain'])],
    rows.flatMap((row) => columns.flatMap((column) => compare(row, column))),
  );
};

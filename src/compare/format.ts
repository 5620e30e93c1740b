import { formatCount, formatDuration } from '../kit/words.ts';
import { shownClaim } from './claims.ts';
import {
  type Cell,
  type Column,
  type Comparison,
  type ConsistencyCell,
  measures,
  type NumberCell,
  type VerdictCount,
} from './comparison.ts';
import { hasClientVerdicts, modelName } from './verdict-cells.ts';

/** A cell's value, and a qualification that the page prints below it. */
export type CellLines = readonly [value: string, note?: string];

const formatNumber = (value: number): string => String(Number(value.toPrecision(3)));

/** Keeps a shared unit on the last text only: `45`, `52 ms`. */
const withOneUnit = (texts: readonly string[]): readonly string[] =>
  new Set(texts.map((text) => text.split(' ')[1])).size > 1
    ? texts
    : texts.map((text, index) => (index < texts.length - 1 ? (text.split(' ')[0] ?? text) : text));

const numberLines = ({
  guaranteed,
  isAmortised,
  of,
  spread,
  unit,
  usual,
}: NumberCell): CellLines => {
  const { count, max, mean, min, p5, p50, p95, p99, positive } = spread;
  const format = (value: number): string =>
    unit === 'micros' && value > 0 ? formatDuration(value) : formatNumber(value);
  if (unit === 'flag') {
    if (positive > 0) return [`in ${positive} of ${formatCount(count, 'run')}`];
    return guaranteed
      ? ['none', 'guaranteed']
      : [`none seen in ${formatCount(count, 'run')}`, 'not guaranteed'];
  }
  if (unit === 'percent') return [`${Number(mean.toPrecision(2))}%`];
  if (isAmortised) return [format(p50), 'amortised background work'];
  if (p50 === usual)
    return max === usual
      ? ['none']
      : ['usually none', `up to ${format(max)} in ${positive} of ${count} runs`];
  if (unit === 'micros' && of === 'operations')
    return [withOneUnit([p50, p95, p99].map(format)).join(' · ')];
  const range = (of === 'runs' ? [min, max] : [p5, p95]).map(format);
  return [
    range[0] === range[1] ? format(p50) : `${format(p50)} (${withOneUnit(range).join(' to ')})`,
  ];
};

const consistencyLines = ({
  brokenPromise,
  counts,
  guaranteed,
  held,
}: ConsistencyCell): CellLines => {
  const runs = formatCount(
    Math.max(0, ...counts.map((count) => count.held + count.broken + count.silent)),
    'run',
  );
  const inRuns = ({ broken }: VerdictCount): string => `in ${broken} of ${runs}`;
  const violated = counts.filter(({ broken }) => broken > 0);
  const [strongest] = violated;
  const invariant =
    brokenPromise === null ? [] : [`“${brokenPromise.title}” violated ${inRuns(brokenPromise)}`];
  const diverged = violated
    .filter(({ verdict }) => verdict === 'convergence')
    .map((count) => `replicas did not converge in time ${inRuns(count)}`);
  const lines = ([value = '', ...notes]: readonly string[]): CellLines =>
    notes.length === 0 ? [value] : [value, notes.join('; ')];
  if (strongest !== undefined && strongest.verdict !== 'convergence') {
    const weaker =
      held === null ? [] : [`${modelName(held)}${guaranteed ? ' (guaranteed)' : ' in these runs'}`];
    return lines([
      `not ${strongest.title} ${inRuns(strongest)}`,
      ...weaker,
      ...invariant,
      ...diverged,
    ]);
  }
  if (invariant.length > 0) return lines([...invariant, ...diverged]);
  const hasReads = hasClientVerdicts(counts);
  if (hasReads && held === null) return lines(['undecided', ...diverged]);
  if (guaranteed)
    return lines([held === null ? 'invariants hold' : modelName(held), 'guaranteed', ...diverged]);
  return lines([
    `no violation seen in ${runs}`,
    hasReads ? 'linearizability is not guaranteed' : 'its invariants are not guaranteed here',
    ...diverged,
  ]);
};

/** Formats a cell as a value and an optional qualification. */
export const cellLines = (cell: Cell): CellLines => {
  switch (cell.kind) {
    case 'pending':
      return ['…'];
    case 'none':
      return [`– (${cell.reason})`];
    case 'answer':
      return [cell.text];
    case 'consistency':
      return consistencyLines(cell);
    case 'number':
      return numberLines(cell);
  }
};

/** Formats a cell on one line. */
export const cellText = (cell: Cell): string => cellLines(cell).join('; ');

/** Explains the numbers in the table. */
export const legend =
  'Numbers are medians, and failed requests a mean. Brackets give the range over runs, or for costs per request the 5th to 95th percentile. f is the number of failed servers that a protocol tolerates.';

/** Formats a column's number of copies and fault tolerance: `5 copies, f = 2`. */
export const formatRedundancy = ({ deployment }: Column): string => {
  if (deployment === null) return '';
  const { copies, faults } = deployment;
  return `${copies} ${copies === 1 ? 'copy' : 'copies'}${faults === null ? '' : `, f = ${faults}`}`;
};

/** Returns the table as rows of text. Textbook values follow their row. */
export const tableOf = ({ columns }: Comparison): readonly (readonly string[])[] => [
  ['', ...columns.map(({ title }) => title)],
  ...[
    ['Variant', ...columns.map(({ deployment }) => deployment?.variant ?? '')],
    ['Redundancy', ...columns.map(formatRedundancy)],
    ['Timeouts', ...columns.map(({ timeouts }) => timeouts.join(', '))],
    ...measures.flatMap(({ id, title }) => [
      [title, ...columns.map(({ cells }) => cellText(cells[id]))],
      ['  textbook', ...columns.map((column) => shownClaim(column, id)?.says ?? '')],
    ]),
  ].filter(([, ...cells]) => cells.some((cell) => cell !== '')),
];

/** Returns one explanation for each textbook claim that the runs contradict. */
export const differencesOf = ({ books, title }: Column): readonly string[] =>
  measures.flatMap(({ id, title: row }) => {
    const claim = books[id];
    return claim === undefined || claim.why === null
      ? []
      : [`${title}, ${row.toLowerCase()}: the textbook says “${claim.says}”. ${claim.why}`];
  });

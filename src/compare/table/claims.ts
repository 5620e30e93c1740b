import type { ClaimSource, TextbookClaim, TextbookClaims } from '../../sim/protocol/evaluation.ts';
import { type CheckedClaim, type ComparisonColumn, measures } from './comparison.ts';

/** For each expected outcome, whether the cells show it; null if they cannot tell. */
const outcomes: Readonly<
  Record<
    NonNullable<TextbookClaim['expects']>,
    (cells: ComparisonColumn['cells']) => boolean | null
  >
> = {
  consistent: ({ consistency: cell }) =>
    cell.kind === 'consistency'
      ? cell.brokenPromise === null &&
        cell.counts.every(({ broken, verdict }) => broken === 0 || verdict === 'convergence')
      : null,
  durable: ({ lostWrites: cell }) => (cell.kind === 'number' ? cell.spread.max === 0 : null),
  available: ({ blocked: cell }) => (cell.kind === 'answer' ? cell.is !== 'poor' : null),
  // Two message delays are the request and the reply, with no other server in between.
  'local-write': ({ writeDelays: cell }) => (cell.kind === 'number' ? cell.spread.p50 <= 2 : null),
  'coordinated-write': ({ writeDelays: cell }) =>
    cell.kind === 'number' ? cell.spread.p50 > 2 : null,
};

/** Checks a protocol's textbook claims against its measured cells. A row without a value is not judged. */
export const checkClaims = (
  claims: TextbookClaims,
  cells: ComparisonColumn['cells'],
): ComparisonColumn['books'] =>
  Object.fromEntries(
    Object.entries(claims).map(
      ([row, { expects, says, source, why = 'These runs show otherwise.' }]) => {
        const agrees = expects === undefined ? null : outcomes[expects](cells);
        return [row, { says, source, agrees, why: agrees === false ? why : null }];
      },
    ),
  );

/**
 * Returns the claim to display in a row of a column. A row without a value shows none, and a single word
 * such as "high" says nothing outside the table that it comes from.
 */
export const shownClaim = (
  { books, cells }: ComparisonColumn,
  row: keyof ComparisonColumn['cells'],
): CheckedClaim | undefined => {
  const hasValue = cells[row].kind !== 'none' && cells[row].kind !== 'pending';
  return hasValue && !/^\p{L}{3,}\+?$/u.test(books[row]?.says ?? '') ? books[row] : undefined;
};

/** Lists the sources of the claims that a table shows, each once. */
export const listShownSources = (columns: readonly ComparisonColumn[]): readonly ClaimSource[] => {
  const claims = columns.flatMap((column) =>
    measures.flatMap(({ id }) => shownClaim(column, id) ?? []),
  );
  return [...new Map(claims.map(({ source }) => [source.title, source])).values()];
};

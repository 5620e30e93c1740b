import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import { BadCell } from '../tables/cell.ts';
import { isFailureWord } from '../tables/extra-columns.ts';
import { type InitialValues, readInitialValue } from './initial-value.ts';
import type { OperationInterval } from './layout.ts';
import type { HistoryTextLine } from './lines.ts';
import type { TypedOperation } from './operations.ts';

/** The values with which a typed history's registers start. */
export interface Starts {
  /** The value of every register. It is null if they start empty, or if they differ and `byKey` has them. */
  readonly initial: string | null;
  readonly byKey: InitialValues;
  /** The registers that start at 0, but whose reads only ever call that value NIL. */
  readonly nilIsZero: ReadonlySet<string>;
  readonly notes: readonly string[];
}

/** Returns the value that an operation found in its register, if it shows one. */
const observedBy = (operation: TypedOperation): string | null | undefined => {
  if (operation.kind === 'cas') return operation.swapped ? operation.expected : undefined;
  return operation.kind === 'read' ? operation.value : undefined;
};

/** Returns the operations that found a value which nothing writes to their register. */
const findUnexplained = (intervals: readonly OperationInterval[]): readonly OperationInterval[] => {
  const written = new Set(
    intervals.flatMap(({ operation: { key, kind, value } }) =>
      kind === 'read' ? [] : JSON.stringify([key, value]),
    ),
  );
  return intervals.filter(({ operation }) => {
    const value = observedBy(operation);
    return value !== undefined && !written.has(JSON.stringify([operation.key, value]));
  });
};

const refuse = ({ cell, line }: OperationInterval, reason: string): never => {
  throw cell ? new BadCell(cell, reason) : new BadInput(line, reason);
};

/**
 * Decides how each register starts: as these lines state, or else at 0 if a 0 is read but never written.
 * @throws BadInput if a value that is never written has two readings
 */
export const findStarts = (
  lines: readonly HistoryTextLine[],
  intervals: readonly OperationInterval[],
): Starts => {
  const keys = new Set(intervals.map(({ operation }) => operation.key));
  const stated = readInitialValue(lines, keys);
  const named = typeof stated === 'object' ? stated : null;
  const statedFor = (key: string) =>
    stated !== null && typeof stated === 'object' ? stated.get(key) : stated;
  const unexplained = findUnexplained(intervals);
  const keysThatFind = (value: string | null, among = unexplained): ReadonlySet<string> =>
    new Set(
      among.flatMap(({ operation }) => (observedBy(operation) === value ? operation.key : [])),
    );
  const zeroed = keysThatFind('0');
  for (const interval of unexplained) {
    const { key, text } = interval.operation;
    const value = observedBy(interval.operation);
    if (value && value !== statedFor(key) && isFailureWord(value) && !/["']/.test(text))
      refuse(
        interval,
        `${excerpt(value)} could be a value or the outcome of the read; leave out a read that got no answer, or give its outcome in a column "status"`,
      );
    const isUnclear = value === null ? zeroed.has(key) : named !== null && value !== '0';
    if (isUnclear && statedFor(key) === undefined)
      refuse(
        interval,
        `the initial value for ${excerpt(text)} is missing; give one for every register, as in "initially x = 1, y = 2"`,
      );
  }
  const startOf = (key: string): string | null => {
    const own = statedFor(key);
    if (own !== undefined) return own;
    return (named ? zeroed.has(key) : zeroed.size > 0) ? '0' : null;
  };
  const byKey = new Map([...keys].map((key) => [key, startOf(key)]));
  const readAsZero = keysThatFind('0', intervals);
  const nilIsZero = new Set(
    [...keysThatFind(null)].filter((key) => byKey.get(key) === '0' && !readAsZero.has(key)),
  );
  const notes = nilIsZero.size > 0 ? ['NIL is read as the initial value 0'] : [];
  const [initial = null, ...others] = new Set(byKey.values());
  if (others.length === 0) return { initial, byKey: new Map(), nilIsZero, notes };
  const starts = [...byKey].map(([key, value]) => `${key} starts at ${value ?? 'NIL'}`).join(', ');
  const reverse = [...keysThatFind(null, intervals)].some((key) => byKey.get(key) !== null)
    ? ', and calls NIL by that value'
    : '';
  return {
    initial: null,
    byKey,
    nilIsZero,
    notes: [...notes, `${starts}; a verdict calls a register’s initial value "nothing"${reverse}`],
  };
};

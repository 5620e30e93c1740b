import { foundSiblings } from '../consistency/causality.ts';
import {
  describeAcknowledgement,
  describeKey,
  describeOperation,
  describeResult,
  describeSessions,
  describeValue,
  issuerOf,
  oneOf,
  siblingsClause,
  thinAirClause,
} from '../describe.ts';
import {
  endOf,
  type HistoryOperation,
  historyUntil,
  isWrite,
  type KeyOperationResult,
  keysOf,
  precedesInRealTime,
  stillOpen,
} from '../history.ts';
import { isElement } from '../key-view.ts';
import { firstViolationTime, responseTimes } from '../minimal.ts';
import type { Initial, ModelName } from './models.ts';

/** A key whose history is not linearizable, with the search's results. */
export interface ViolatedKey {
  readonly model: ModelName;
  readonly initial: Initial;
  /** All operations on the key. For a group of keys, those on the key of the blamed operation. */
  readonly operations: readonly HistoryOperation[];
  /** The history truncated at the time of the violation. */
  readonly broken: readonly HistoryOperation[];
  readonly atMicros: number;
  /** Whether the history is linearizable without the responses at exactly that time. */
  readonly isExplainedBefore: boolean;
  /** Returns whether a history is linearizable, or null if that is undecided. */
  readonly isExplained: (history: readonly HistoryOperation[]) => boolean | null;
}

/** The operation that cannot be linearized, and the failed write that rules it out, if any. */
export interface Blame {
  readonly blamed: HistoryOperation;
  readonly failed: HistoryOperation | null;
}

/**
 * Finds the first operation whose response makes the history non-linearizable. If the last response is
 * a failed write, returns the operation that depended on that write. Returns null if the search is
 * inconclusive.
 */
export const findBlame = (key: ViolatedKey): Blame | null => {
  const { broken, atMicros, isExplained, isExplainedBefore } = key;
  const answered = broken.filter(
    ({ completedAtMicros, outcome }) => completedAtMicros === atMicros && outcome !== 'unknown',
  );
  const explainedWithout = (culprit: HistoryOperation): boolean =>
    isExplained(broken.map((record) => (record === culprit ? stillOpen(record) : record))) === true;
  const last =
    answered.length === 1 && isExplainedBefore ? answered[0] : answered.find(explainedWithout);
  if (last === undefined) return null;
  if (last.outcome !== 'fail') return { blamed: last, failed: null };
  const rest = broken.filter((record) => record !== last);
  const earlierMicros = firstViolationTime(
    responseTimes(rest),
    (micros) => isExplained(historyUntil(rest, micros)) === false,
  );
  const earlier = findBlame({
    ...key,
    broken: historyUntil(rest, earlierMicros),
    atMicros: earlierMicros,
    isExplainedBefore: false,
  });
  return earlier === null ? null : { blamed: earlier.blamed, failed: earlier.failed ?? last };
};

/**
 * Returns the value that a write leaves; undefined if it depends on the old value or nothing is
 * written.
 */
const valueLeft = ({ operation, result }: HistoryOperation): string | null | undefined => {
  if (operation.kind === 'put') return operation.value;
  if (operation.kind === 'delete') return null;
  if (operation.kind !== 'cas') return undefined;
  return result?.kind === 'swapped' && !result.swapped ? undefined : operation.value;
};

/** Returns the value that a completed operation observed, or undefined if it reveals none. */
const valueFound = ({ operation, result }: HistoryOperation): string | null | undefined => {
  if (operation.kind === 'get') return result?.kind === 'value' ? result.value : undefined;
  if (operation.kind !== 'cas') return undefined;
  return result?.kind === 'swapped' && !result.swapped ? undefined : operation.expected;
};

/** The maximum number of values tried, since a sentence can list only a few. */
const MAX_VALUES = 12;
const MAX_LISTED = 4;

/**
 * Lists the values that the blamed operation could legally have seen, oldest first. Returns null if
 * they are unknown or too many.
 */
export const possibleValues = (
  { model, initial, broken, atMicros, isExplained }: ViolatedKey,
  blamed: HistoryOperation,
): readonly string[] | null => {
  if (blamed.outcome !== 'ok' || endOf(blamed) !== atMicros) return null;
  const ofKey = broken.filter(({ operation }) => operation.key === blamed.operation.key);
  const candidates =
    model === 'counter'
      ? sumsBefore(ofKey, blamed, initial.kind === 'value' ? Number(initial.value) : 0)
      : (valuesBefore(ofKey, blamed, initial) ?? grownBefore(ofKey, blamed, { initial, model }));
  if (candidates === null || candidates.length > MAX_VALUES) return null;
  const possible: string[] = [];
  for (const candidate of candidates) {
    const told = broken.map((record) => (record === blamed ? finding(record, candidate) : record));
    const isPossible = isExplained(told);
    if (isPossible === null) return null;
    if (isPossible) possible.push(describeFound(candidate));
  }
  return possible.length > 0 && possible.length <= MAX_LISTED ? possible.sort(byValue) : null;
};

/** Orders numbers numerically and other strings lexicographically. */
const byValue = (one: string, other: string): number =>
  Number(one) - Number(other) || (one < other ? -1 : 1);

type Kept = string | null | readonly string[];
type Found = Kept | number;

const resultOf = (found: Found): KeyOperationResult => {
  if (typeof found === 'number') return { kind: 'number', value: found };
  return typeof found === 'string' || found === null
    ? { kind: 'value', value: found }
    : { kind: 'list', values: found };
};

const describeFound = (found: Found): string => describeResult(resultOf(found));

/** Returns the operation as if it had observed another value. */
const finding = (record: HistoryOperation, found: Found): HistoryOperation => {
  const { operation } = record;
  if (operation.kind === 'get') return { ...record, result: resultOf(found) };
  if (operation.kind !== 'cas' || (found !== null && typeof found !== 'string')) return record;
  return { ...record, operation: { ...operation, expected: found } };
};

/** Returns the register values that were not certainly overwritten before an operation began. */
const valuesBefore = (
  broken: readonly HistoryOperation[],
  blamed: HistoryOperation,
  initial: Initial,
): readonly (string | null)[] | null => {
  const isObserved = blamed.operation.kind === 'get' || blamed.operation.kind === 'cas';
  const isPlain = broken.every(
    (record) =>
      !isWrite(record.operation) || ['put', 'cas', 'delete'].includes(record.operation.kind),
  );
  if (!isObserved || !isPlain || valueFound(blamed) === undefined) return null;
  const writes = broken.filter(
    (record) => record !== blamed && record.outcome !== 'fail' && valueLeft(record) !== undefined,
  );
  let overwritten = Number.NEGATIVE_INFINITY;
  for (const write of writes)
    if (write.outcome === 'ok' && endOf(write) < blamed.invokedAtMicros)
      overwritten = Math.max(overwritten, write.invokedAtMicros);
  const values = new Set<string | null>();
  if (overwritten === Number.NEGATIVE_INFINITY) {
    if (initial.kind === 'unknown') return null;
    values.add(initial.kind === 'value' ? initial.value : null);
  }
  for (const write of writes) {
    const left = valueLeft(write);
    if (left === undefined) continue;
    if (write.outcome === 'unknown' || endOf(write) >= overwritten) values.add(left);
  }
  return [...values];
};

/** Applies a write to a string or list value. Returns undefined if the write is impossible. */
const grown = (
  held: Kept,
  { operation, result }: HistoryOperation,
  separator: string,
): Kept | undefined => {
  const list = typeof held === 'object' && held !== null ? held : null;
  switch (operation.kind) {
    case 'put':
      return operation.value;
    case 'delete':
      return list === null ? null : [];
    case 'cas': {
      const isEqual = held === operation.expected;
      if (result?.kind === 'swapped' && result.swapped !== isEqual) return undefined;
      return isEqual ? operation.value : held;
    }
    case 'append':
      if (list !== null) return [...list, operation.value];
      return held === null ? operation.value : `${held}${separator}${operation.value}`;
    case 'insert':
      return list === null || list.includes(operation.value) ? held : [...list, operation.value];
    default:
      return undefined;
  }
};

const MAX_ORDERS = 2_000;

/**
 * Lists the possible values of a string, list or set. Starting from the last read that overlapped
 * no write, it applies all certain writes and any subset of the uncertain ones, in every order that
 * real time allows. Returns null if there are too many.
 */
const grownBefore = (
  broken: readonly HistoryOperation[],
  blamed: HistoryOperation,
  { initial, model }: Pick<ViolatedKey, 'initial' | 'model'>,
): readonly Kept[] | null => {
  if (blamed.operation.kind !== 'get' || initial.kind !== 'empty') return null;
  if (broken.length > MAX_ORDERS) return null;
  const all = broken.filter(({ operation, outcome }) => isWrite(operation) && outcome !== 'fail');
  const lastsUntil = (write: HistoryOperation): number =>
    write.outcome === 'ok' ? endOf(write) : Number.POSITIVE_INFINITY;
  const known = broken
    .filter(
      (read) =>
        read !== blamed &&
        read.operation.kind === 'get' &&
        read.outcome === 'ok' &&
        precedesInRealTime(read, blamed) &&
        all.every(
          (write) =>
            write.invokedAtMicros > endOf(read) || lastsUntil(write) < read.invokedAtMicros,
        ),
    )
    .sort((a, b) => endOf(a) - endOf(b))
    .at(-1);
  const writes =
    known === undefined ? all : all.filter((write) => write.invokedAtMicros > endOf(known));
  const isCertain = (write: HistoryOperation): boolean =>
    lastsUntil(write) < blamed.invokedAtMicros;
  const start: Kept =
    known?.result?.kind === 'list'
      ? known.result.values
      : known?.result?.kind === 'value'
        ? known.result.value
        : model === 'set' || model === 'append-list'
          ? []
          : null;
  const separator = model === 'key-value' ? ',' : '';
  const ends = new Map<string, Kept>();
  const orders = [{ held: start, left: writes }];
  for (let taken = 0; taken < orders.length; taken += 1) {
    const { held, left } = orders[taken] as (typeof orders)[number]; // in range
    if (!left.some(isCertain)) ends.set(JSON.stringify(held), held);
    const firstEnd = Math.min(...left.map(lastsUntil));
    for (const write of left) {
      if (write.invokedAtMicros > firstEnd) continue;
      const next = grown(held, write, separator);
      if (next !== undefined)
        orders.push({ held: next, left: left.filter((other) => other !== write) });
    }
    if (orders.length > MAX_ORDERS || ends.size > MAX_VALUES) return null;
  }
  return [...ends.values()];
};

const MAX_SUMMED = 8;

/**
 * Lists a counter's possible totals: all certain additions plus any subset of the uncertain ones.
 */
const sumsBefore = (
  broken: readonly HistoryOperation[],
  blamed: HistoryOperation,
  start: number,
): readonly number[] | null => {
  let sum = start;
  const open: number[] = [];
  for (const { operation, outcome, completedAtMicros } of broken) {
    if (operation.kind !== 'add' || outcome === 'fail') continue;
    const isDone = outcome === 'ok' && (completedAtMicros ?? 0) < blamed.invokedAtMicros;
    if (isDone) sum += operation.amount;
    else open.push(operation.amount);
  }
  if (blamed.operation.kind !== 'get' || open.length > MAX_SUMMED) return null;
  const sums = open.reduce<readonly number[]>(
    (all, amount) => [...new Set(all.flatMap((each) => [each, each + amount]))],
    [sum],
  );
  return [...sums].sort((a, b) => a - b);
};

/**
 * Explains a key's violation, without a final full stop. `held` is a small counterexample,
 * or empty if the budget ran out. `possible` comes from `possibleValues`.
 */
export const explainViolation = (
  key: ViolatedKey,
  blame: Blame | null,
  held: readonly HistoryOperation[],
  possible: readonly string[] | null,
): string => {
  const name = nameOfKey(key);
  if (blame === null) {
    if (held.length === 0) return `no order of the operations on ${name} explains every response`;
    return `no order of these operations on ${name} explains every response: ${describeSessions(held)}`;
  }
  const { blamed, failed } = blame;
  const done = describeOperation(blamed);
  if (failed !== null) return `${done} although ${describeAcknowledgement(failed)}`;
  const nowhere = explainNowhere(key, blamed);
  if (nowhere !== null) return `${done}${nowhere}`;
  const seen = latestKnown(held, blamed);
  const after = seen === null ? '' : ` after ${describeEarlier(seen)}`;
  if (possible !== null) {
    if (blamed.operation.kind !== 'get')
      return `${done}${after}, although ${name} must have been ${oneOf(possible)}`;
    const isRegister = valuesBefore(key.operations, blamed, key.initial) !== null;
    if (seen === null || !isRegister)
      return `${done}${after}. A linearizable read would have returned ${oneOf(possible)}`;
    const read = valueFound(blamed) === null ? `${issuerOf(blamed)} found ${name} empty` : done;
    const inversion =
      seen.operation.kind === 'get' || seen.result?.kind === 'values'
        ? ': a new-old inversion'
        : '';
    return `${read}${after}. This is a stale read${inversion}`;
  }
  if (seen !== null) return `${done} after ${describeAcknowledgement(seen)}`;
  if (held.length > 1 && held.length <= MAX_DESCRIBED)
    return `no order of these operations on ${name} explains every response: ${describeSessions(held)}`;
  return `${done}, which no order of the earlier operations explains`;
};

const MAX_DESCRIBED = 8;

/** Describes an operation that ended before the blamed one: "c1’s write of 7 had completed". */
const describeEarlier = (record: HistoryOperation): string =>
  record.operation.kind === 'put'
    ? `${issuerOf(record)}’s write of ${describeValue(record.operation.value)} had completed`
    : describeAcknowledgement(record);

/** Names a key for use in a sentence: `x`, `key 1`, `the counter`. */
export const nameOfKey = ({
  model,
  operations,
}: Pick<ViolatedKey, 'model' | 'operations'>): string => {
  const keys = new Set(operations.flatMap(({ operation }) => keysOf(operation)));
  if (!keys.has('')) return [...keys].map(describeKey).join(', ');
  if (model === 'counter' || model === 'set') return `the ${model}`;
  return model === 'append-list' ? 'the list' : 'the register';
};

/** Completes the explanation when no operation could have written the observed value. */
const explainNowhere = (
  { operations, initial }: ViolatedKey,
  blamed: HistoryOperation,
): string | null => {
  const { result } = blamed;
  const found = result?.kind === 'list' ? unfoundElement(operations, blamed) : valueFound(blamed);
  if (found === undefined) return null;
  const starts = initial.kind === 'value' ? initial.value : null;
  if (initial.kind === 'unknown' || (found === starts && result?.kind !== 'list')) return null;
  const writers = operations.filter((record) =>
    result?.kind === 'list'
      ? 'value' in record.operation && record.operation.value === found
      : record !== blamed && valueLeft(record) === found,
  );
  const isKnownByValue = operations.every(
    ({ operation }) =>
      result?.kind === 'list' ||
      !['append', 'add', 'insertAt', 'deleteAt'].includes(operation.kind),
  );
  if (!isKnownByValue) return null;
  const whatIsWrong = (): string => {
    if (result?.kind === 'list') return `, but no client had added ${found}`;
    return foundSiblings(blamed, operations) ? siblingsClause : thinAirClause(blamed);
  };
  const begun = writers.filter(({ invokedAtMicros }) => invokedAtMicros <= endOf(blamed));
  const [later] = writers;
  if (begun.length === 0)
    return later === undefined || later.outcome === 'fail'
      ? whatIsWrong()
      : ` before ${later.client} invoked the ${later.operation.kind} that wrote it`;
  const failed = ruledOut(begun, blamed);
  return failed === null ? null : `, but ${describeAcknowledgement(failed)}`;
};

/** If all writes that could explain the result had failed by then, returns the last of them. */
const ruledOut = (
  writers: readonly HistoryOperation[],
  blamed: HistoryOperation,
): HistoryOperation | null => {
  const haveFailed = writers.every(
    (record) => record.outcome === 'fail' && endOf(record) <= endOf(blamed),
  );
  return haveFailed ? (writers.at(-1) ?? null) : null;
};

/** Whether an operation would produce the value that the blamed one observed. */
const leavesFound = (record: HistoryOperation, blamed: HistoryOperation): boolean => {
  const found = blamed.result?.kind === 'list' ? blamed.result.values : [valueFound(blamed)];
  const left = isElement(record.operation) ? record.operation.value : valueLeft(record);
  return left !== undefined && found.some((value) => value === left);
};

/** Returns the failed operation that `explainViolation` mentions, or null. */
export const failureNamed = (
  { operations }: ViolatedKey,
  { blamed, failed }: Blame,
): HistoryOperation | null => {
  if (failed !== null) return failed;
  const writers = operations.filter(
    (record) =>
      record !== blamed && record.invokedAtMicros <= endOf(blamed) && leavesFound(record, blamed),
  );
  return ruledOut(writers, blamed);
};

/** Returns an element that a read returned but no operation could have added, if any. */
const unfoundElement = (
  operations: readonly HistoryOperation[],
  read: HistoryOperation,
): string | undefined => {
  if (read.result?.kind !== 'list') return undefined;
  const put = new Set<string | null>();
  for (const { operation, outcome, invokedAtMicros } of operations)
    if ('value' in operation && outcome !== 'fail' && invokedAtMicros <= endOf(read))
      put.add(operation.value);
  return read.result.values.find((value) => !put.has(value));
};

/**
 * Returns the last of `held` that completed before the blamed operation and shows another value.
 */
const latestKnown = (
  held: readonly HistoryOperation[],
  blamed: HistoryOperation,
): HistoryOperation | null => {
  const known = held
    .filter(
      (record) =>
        record !== blamed &&
        record.outcome === 'ok' &&
        shownBy(record) !== shownBy(blamed) &&
        precedesInRealTime(record, blamed),
    )
    .sort((a, b) => endOf(a) - endOf(b));
  return known.at(-1) ?? null;
};

/** Returns the key's value after a completed operation, as far as the operation reveals it. */
const shownBy = (record: HistoryOperation): string => {
  const { operation, result } = record;
  if (operation.kind === 'get') return describeResult(result);
  const left = valueLeft(record);
  return left === undefined ? record.id : describeResult({ kind: 'value', value: left });
};

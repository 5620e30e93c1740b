/**
 * Client histories: the plain data that every checker in this folder reads.
 *
 * Times are microseconds on one clock. Nothing here depends on a protocol or the engine.
 */

/**
 * An operation's outcome as its client saw it.
 *
 * - `ok`: it completed with `result`. A compare-and-swap that found another value is `ok` with
 *   `swapped: false`, which counts as an observation.
 * - `fail`: it has not taken effect and never will.
 * - `unknown`: no response arrived (timeout, client crash, or still pending). It may take effect at
 *   any later time, or never.
 */
export type HistoryOutcome = 'ok' | 'fail' | 'unknown';

/** A request on one key. Values are strings; an empty key reads as null. */
export type KeyOperation =
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'get'; readonly key: string }
  | {
      readonly kind: 'cas';
      readonly key: string;
      readonly expected: string | null;
      readonly value: string | null;
    }
  | { readonly kind: 'append'; readonly key: string; readonly value: string }
  /** Inserts into a list at an index from 0, or at the end if the list is shorter. */
  | {
      readonly kind: 'insertAt';
      readonly key: string;
      readonly index: number;
      readonly value: string;
    }
  /**
   * Removes a list element. A response with a value gives the element, or null if the list was
   * shorter.
   */
  | { readonly kind: 'deleteAt'; readonly key: string; readonly index: number }
  | { readonly kind: 'add'; readonly key: string; readonly amount: number }
  | { readonly kind: 'insert'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  /**
   * An operation that no model supports, such as a sample. Its key is not checked, unless it is an
   * atomic read of `keys`, which linearizability does check.
   */
  | {
      readonly kind: 'other';
      readonly key: string;
      readonly asked: string;
      readonly keys?: readonly string[];
    };

/** The response to an operation. */
export type KeyOperationResult =
  | { readonly kind: 'value'; readonly value: string | null; readonly elements?: readonly string[] }
  | { readonly kind: 'list'; readonly values: readonly string[] }
  /** The values of several keys, in the order requested. */
  | { readonly kind: 'values'; readonly values: readonly (string | null)[] }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'swapped'; readonly swapped: boolean }
  | { readonly kind: 'done' };

/** One client operation, from invocation to response. */
export interface HistoryOperation {
  /** Unique in the history, such as `c1#3`. */
  readonly id: string;
  /** The session it belongs to, such as `c1`. */
  readonly client: string;
  /** The client to name in explanations, if a checker has moved the operation into a session of its own. */
  readonly issuer?: string;
  readonly operation: KeyOperation;
  readonly invokedAtMicros: number;
  /** When the client stopped waiting; null while it is still open. */
  readonly completedAtMicros: number | null;
  readonly outcome: HistoryOutcome;
  readonly result: KeyOperationResult | null;
  /** The server that responded, if known. */
  readonly replica?: string | null;
  /** Set for a read that a test made after healing the cluster: Jepsen's `:final?`. */
  readonly isFinal?: true;
}

/** Sorts by invocation time, then by completion time, then by position in the history. */
export const inInvocationOrder = (
  history: readonly HistoryOperation[],
): readonly HistoryOperation[] => {
  const end = (operation: HistoryOperation): number =>
    operation.completedAtMicros ?? Number.POSITIVE_INFINITY;
  const place = new Map(history.map((operation, index) => [operation, index]));
  return [...history].sort((a, b) => {
    if (a.invokedAtMicros !== b.invokedAtMicros)
      return a.invokedAtMicros < b.invokedAtMicros ? -1 : 1;
    if (end(a) !== end(b)) return end(a) < end(b) ? -1 : 1;
    return (place.get(a) ?? 0) - (place.get(b) ?? 0);
  });
};

/**
 * Returns whether `earlier` completed before `later` was invoked. If the two times are equal,
 * operations of different clients are concurrent and those of one client are ordered.
 */
export const precedesInRealTime = (earlier: HistoryOperation, later: HistoryOperation): boolean => {
  if (earlier.outcome === 'unknown' || earlier.completedAtMicros === null) return false;
  if (earlier.completedAtMicros < later.invokedAtMicros) return true;
  return (
    earlier.completedAtMicros === later.invokedAtMicros &&
    earlier.client === later.client &&
    earlier.id !== later.id &&
    (earlier.invokedAtMicros < later.invokedAtMicros ||
      later.completedAtMicros === null ||
      later.completedAtMicros > later.invokedAtMicros)
  );
};

/** Returns the name of an operation, such as `put`. */
export const operationName = (operation: KeyOperation): string =>
  operation.kind === 'other' ? operation.asked : operation.kind;

/** Whether the operation can change a key. */
export const isWrite = (operation: KeyOperation): boolean =>
  operation.kind !== 'get' && !('keys' in operation);

/**
 * Truncates a history at a time: later invocations are removed, and operations that complete later are
 * pending.
 */
export const historyUntil = (
  history: readonly HistoryOperation[],
  untilMicros: number,
): readonly HistoryOperation[] => {
  const seen: HistoryOperation[] = [];
  for (const operation of history) {
    if (operation.invokedAtMicros > untilMicros) continue;
    const open = operation.completedAtMicros === null || operation.completedAtMicros > untilMicros;
    seen.push(open ? stillOpen(operation) : operation);
  }
  return seen;
};

/** Returns the operation as it was before its response. */
export const stillOpen = (operation: HistoryOperation): HistoryOperation =>
  operation.outcome === 'unknown' && operation.completedAtMicros === null
    ? operation
    : { ...operation, completedAtMicros: null, outcome: 'unknown', result: null };

const splitBy = (
  history: readonly HistoryOperation[],
  nameOf: (operation: KeyOperation) => string,
): ReadonlyMap<string, readonly HistoryOperation[]> => {
  const split = new Map<string, HistoryOperation[]>();
  for (const record of history) {
    const name = nameOf(record.operation);
    const existing = split.get(name);
    if (existing === undefined) split.set(name, [record]);
    else existing.push(record);
  }
  return split;
};

/** Splits a history by key, in order of first appearance. */
export const byKey = (
  history: readonly HistoryOperation[],
): ReadonlyMap<string, readonly HistoryOperation[]> => splitBy(history, ({ key }) => key);

/** Creates an atomic read of several keys. */
export const readOfAll = (keys: readonly string[]): KeyOperation => ({
  kind: 'other',
  key: `${keys.join(', ')} at once`,
  asked: 'getAll',
  keys,
});

/** Returns the keys that an operation accesses. */
export const keysOf = (operation: KeyOperation): readonly string[] =>
  'keys' in operation && operation.keys !== undefined ? operation.keys : [operation.key];

/**
 * Splits a history into independent objects: single keys, or groups of keys linked by an atomic read.
 * Multi-key reads without a response are dropped.
 */
export const byObject = (
  history: readonly HistoryOperation[],
): ReadonlyMap<string, readonly HistoryOperation[]> => {
  let isApart = true;
  const split = splitBy(history, (operation) => {
    if ('keys' in operation) isApart = false;
    return operation.key;
  });
  if (isApart) return split;
  const isTogether = ({ operation }: HistoryOperation): boolean => 'keys' in operation;
  const told = history.filter((record) => !isTogether(record) || record.outcome === 'ok');
  let groups: readonly (readonly string[])[] = [];
  for (const { operation } of told.filter(isTogether)) {
    const keys = keysOf(operation);
    const isMet = (group: readonly string[]): boolean => group.some((key) => keys.includes(key));
    const met = [...groups.filter(isMet), keys].flat();
    groups = [...groups.filter((group) => !isMet(group)), [...new Set(met)]];
  }
  const nameOf = new Map(groups.flatMap((group) => group.map((key) => [key, group.join(', ')])));
  return splitBy(told, (operation) => {
    const [key = ''] = keysOf(operation);
    return nameOf.get(key) ?? key;
  });
};

/** Returns whether two records of an operation are equal. */
export const sameRecord = (a: HistoryOperation, b: HistoryOperation): boolean =>
  a === b ||
  (a.id === b.id &&
    a.client === b.client &&
    a.invokedAtMicros === b.invokedAtMicros &&
    a.completedAtMicros === b.completedAtMicros &&
    a.outcome === b.outcome &&
    sameFlatData(a.operation, b.operation) &&
    sameFlatData(a.result, b.result));

const sameFlatData = (
  a: KeyOperation | KeyOperationResult | null,
  b: KeyOperation | KeyOperationResult | null,
): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Replaces each successful multi-key read by reads of its keys, and drops the unanswered ones. */
export const splitMultiKeyReads = (
  history: readonly HistoryOperation[],
): readonly HistoryOperation[] =>
  history.flatMap((record) => {
    const { operation, result } = record;
    if (!('keys' in operation)) return [record];
    if (result?.kind !== 'values') return [];
    const keys = [...keysOf(operation).entries()];
    // Reading the earlier keys again puts each value after all the others, as in a snapshot.
    return [...keys, ...keys.slice(0, -1)].map(
      ([index, key]): HistoryOperation => ({
        ...record,
        operation: { kind: 'get', key },
        result: { kind: 'value', value: result.values[index] ?? null },
      }),
    );
  });

/** Returns when an operation completed, or infinity if it has not. */
export const endOf = (operation: HistoryOperation): number =>
  operation.completedAtMicros ?? Number.POSITIVE_INFINITY;

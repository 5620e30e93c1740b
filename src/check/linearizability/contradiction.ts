import { bisect, countBelow } from '../../sim/data/bisect.ts';
import { describeAcknowledgement, describeOperation, describeValue } from '../describe.ts';
import type { HistoryOperation } from '../history.ts';
import { endOf } from '../history.ts';
import type { Initial, ModelName } from './models.ts';

/** A response that directly contradicts others, so that it can be explained without a search. */
export interface Contradiction {
  /** The time of the response. */
  readonly atMicros: number;
  /** Operations that cannot be explained together. */
  readonly operations: readonly HistoryOperation[];
  /** The explanation, without its final full stop. */
  readonly sentence: string;
  /** Other initial values with which this response would be valid. */
  readonly starts: readonly string[];
}

/** Returns the successful reads in response order. */
const readsIn = (operations: readonly HistoryOperation[]): readonly HistoryOperation[] =>
  operations
    .filter(({ operation, outcome }) => operation.kind === 'get' && outcome === 'ok')
    .sort((a, b) => endOf(a) - endOf(b));

/**
 * Finds the first direct contradiction on a grow-only key: a counter total out of bounds, a set or
 * list that lacks a known element, or two lists or strings of which neither is a prefix of the
 * other. Returns null if there is none, although a search may still find a violation. Takes O(n log
 * n) time plus the total length of the responses.
 *
 * @param name the key's name in sentences
 */
export const findContradiction = (
  operations: readonly HistoryOperation[],
  model: ModelName,
  initial: Initial,
  name: string,
): Contradiction | null => {
  if (model === 'counter') return outOfBounds(operations, initial);
  const isGrowing = operations.every(({ operation: { kind } }) =>
    ['append', 'get', 'insert'].includes(kind),
  );
  if (!isGrowing || initial.kind !== 'empty') return null;
  if (model !== 'set' && model !== 'append-list') return textsApart(operations, name);
  const found = [lacking(operations, name), apart(operations, model === 'set', name)];
  return found.reduce((first, each) =>
    first === null || (each !== null && each.atMicros < first.atMicros) ? each : first,
  );
};

/** An addition that a read may include, and whether it must. */
interface Share {
  readonly record: HistoryOperation;
  readonly amount: number;
  readonly isSure: boolean;
}

const outOfBounds = (
  operations: readonly HistoryOperation[],
  initial: Initial,
): Contradiction | null => {
  const start = initial.kind === 'value' ? Number(initial.value) : 0;
  const additions = operations.flatMap((record) =>
    record.operation.kind === 'add' && record.outcome !== 'fail'
      ? [{ record, amount: record.operation.amount }]
      : [],
  );
  const boundsAt = boundsOf(additions);
  for (const read of readsIn(operations)) {
    if (read.result?.kind !== 'number') continue;
    const { value } = read.result;
    const { least, most } = boundsAt(read);
    if (value >= start + least && value <= start + most) continue;
    const isHigh = value > start + most;
    const shares = additions.flatMap(({ amount, record }): Share[] =>
      record.invokedAtMicros > endOf(read)
        ? []
        : [{ record, amount, isSure: isSureBefore(record, read) }],
    );
    const bound = isHigh ? start + most : start + least;
    const possible =
      least === most ? `${start + least}` : `a value from ${start + least} to ${start + most}`;
    return {
      atMicros: endOf(read),
      operations: [...forcing(shares, isHigh, Math.abs(value - bound)), read],
      sentence: `${describeOperation(read)}. A linearizable read would have returned ${possible}`,
      starts: [...new Set([least, most])].map((sum) => String(value - sum)),
    };
  }
  return null;
};

const isSureBefore = (record: HistoryOperation, read: HistoryOperation): boolean =>
  record.outcome === 'ok' && endOf(record) < read.invokedAtMicros;

/** Returns a minimal set of additions that a read must include and that its result contradicts. */
const forcing = (
  shares: readonly Share[],
  isHigh: boolean,
  beyond: number,
): readonly HistoryOperation[] => {
  const sure = shares
    .filter(({ amount, isSure }) => isSure && amount < 0 === isHigh)
    .sort((a, b) => Math.abs(a.amount) - Math.abs(b.amount));
  // Drop additions, smallest first, as long as the result stays impossible.
  let spare = beyond;
  return sure.flatMap(({ amount, record }) => {
    const size = Math.abs(amount);
    if (size >= spare) return [record];
    spare -= size;
    return [];
  });
};

/** Returns a function that gives the lowest and highest totals that a read could return. */
const boundsOf = (
  additions: readonly { readonly record: HistoryOperation; readonly amount: number }[],
): ((read: HistoryOperation) => { readonly least: number; readonly most: number }) => {
  /** Builds prefix sums of the amounts that satisfy `isCounted`, ordered by `momentOf`. */
  const sums = (
    isCounted: (amount: number) => boolean,
    momentOf: (record: HistoryOperation) => number,
  ) => {
    const counted = additions
      .filter(({ amount }) => isCounted(amount))
      .map(({ amount, record }) => ({ amount, micros: momentOf(record) }))
      .sort((a, b) => a.micros - b.micros);
    const moments = counted.map(({ micros }) => micros);
    const until = [0];
    for (const { amount } of counted) until.push((until.at(-1) ?? 0) + amount);
    return (isOver: (micros: number) => boolean): number =>
      until[bisect(moments.length, (index) => isOver(moments[index] ?? 0))] ?? 0;
  };
  const sureAt = (record: HistoryOperation): number =>
    record.outcome === 'ok' ? endOf(record) : Number.POSITIVE_INFINITY;
  const begun = ({ invokedAtMicros }: HistoryOperation): number => invokedAtMicros;
  const sureUp = sums((amount) => amount > 0, sureAt);
  const sureDown = sums((amount) => amount < 0, sureAt);
  const up = sums((amount) => amount > 0, begun);
  const down = sums((amount) => amount < 0, begun);
  return (read) => {
    const isSure = (micros: number): boolean => micros < read.invokedAtMicros;
    const isPossible = (micros: number): boolean => micros <= endOf(read);
    return { least: sureUp(isSure) + down(isPossible), most: up(isPossible) + sureDown(isSure) };
  };
};

const valuesOf = ({ result }: HistoryOperation): readonly string[] =>
  result?.kind === 'list' ? result.values : [];

/** Finds a read that includes an element never added, or omits one known to be present. */
const lacking = (operations: readonly HistoryOperation[], name: string): Contradiction | null => {
  const reads = readsIn(operations);
  /** For each element, the first operation that proved it present. */
  const knownBy = new Map<string, HistoryOperation>();
  const learn = (element: string, record: HistoryOperation): void => {
    const known = knownBy.get(element);
    if (known === undefined || endOf(record) < endOf(known)) knownBy.set(element, record);
  };
  const askedAt = new Map<string, number>();
  for (const record of operations) {
    const { invokedAtMicros, operation, outcome } = record;
    if (operation.kind === 'get' || !('value' in operation) || operation.value === null) continue;
    const { value } = operation;
    if (outcome === 'ok') learn(value, record);
    if (outcome !== 'fail')
      askedAt.set(value, Math.min(invokedAtMicros, askedAt.get(value) ?? invokedAtMicros));
  }
  for (const read of reads) for (const element of valuesOf(read)) learn(element, read);
  const known = [...knownBy].sort(([, a], [, b]) => endOf(a) - endOf(b));
  const moments = known.map(([, record]) => endOf(record));
  for (const read of reads) {
    const expected = countBelow(moments, read.invokedAtMicros);
    const shown = new Set(valuesOf(read));
    const unasked = [...shown].find((each) => !((askedAt.get(each) ?? Infinity) <= endOf(read)));
    if (unasked !== undefined)
      return {
        atMicros: endOf(read),
        operations: [read],
        sentence: `${read.client} read ${name} with ${describeValue(unasked)}, but no client had added it`,
        starts: [],
      };
    let had = 0;
    for (const element of shown) {
      const by = knownBy.get(element);
      if (by !== undefined && endOf(by) < read.invokedAtMicros) had += 1;
    }
    if (had === expected) continue;
    const [element, by] = known.findLast(
      ([each], place) => place < expected && !shown.has(each),
    ) as [string, HistoryOperation]; // the read returned fewer elements than are known
    const before =
      by.operation.kind === 'get'
        ? `${by.client} had read it with ${describeValue(element)}`
        : describeAcknowledgement(by);
    return {
      atMicros: endOf(read),
      operations: [by, read],
      sentence: `${read.client} read ${name} without ${describeValue(element)} after ${before}`,
      starts: [],
    };
  }
  return null;
};

/** Finds two reads of which neither contains the other (for lists, as a prefix). */
const apart = (
  operations: readonly HistoryOperation[],
  isSet: boolean,
  name: string,
): Contradiction | null => {
  /** The reads so far, shortest first. Each contains all those before it. */
  const chain: HistoryOperation[] = [];
  const sizes: number[] = [];
  for (const read of readsIn(operations)) {
    const values = valuesOf(read);
    const place = countBelow(sizes, values.length);
    for (const other of [chain[place - 1], chain[place]]) {
      if (other === undefined) continue;
      const said = isSet ? setsApart(read, other, name) : listsApart(read, other, name);
      if (said !== null)
        return { atMicros: endOf(read), operations: [other, read], sentence: said, starts: [] };
    }
    chain.splice(place, 0, read);
    sizes.splice(place, 0, values.length);
  }
  return null;
};

const setsApart = (
  read: HistoryOperation,
  other: HistoryOperation,
  name: string,
): string | null => {
  const [here, there] = [new Set(valuesOf(read)), new Set(valuesOf(other))];
  const only = [...here].find((element) => !there.has(element));
  const missing = [...there].find((element) => !here.has(element));
  if (only === undefined || missing === undefined) return null;
  const [more, less] = [describeValue(only), describeValue(missing)];
  return `${read.client} read ${name} with ${more} and without ${less}, and ${other.client} with ${less} and without ${more}`;
};

const listsApart = (
  read: HistoryOperation,
  other: HistoryOperation,
  name: string,
): string | null => {
  const [here, there] = [valuesOf(read), valuesOf(other)];
  const place = here.findIndex((element, at) => at < there.length && element !== there[at]);
  return place < 0
    ? null
    : `${read.client} read ${describeValue(here[place] ?? null)} as element ${place + 1} of ${name}, where ${alsoRead(other, read)} ${describeValue(there[place] ?? null)}`;
};

/**
 * Returns `p2 had read`, or `p2 read` if the other read had not completed before this one began.
 */
const alsoRead = (other: HistoryOperation, read: HistoryOperation): string => {
  const who = other.client === read.client ? 'it' : other.client;
  return `${who} ${endOf(other) < read.invokedAtMicros ? 'had read' : 'read'}`;
};

/** Returns the earliest invocation time of each appended string, grouped by length. */
const appendedIn = (
  operations: readonly HistoryOperation[],
): ReadonlyMap<number, ReadonlyMap<string, number>> => {
  const byLength = new Map<number, Map<string, number>>();
  for (const { invokedAtMicros, operation, outcome } of operations) {
    if (operation.kind !== 'append' || outcome === 'fail') continue;
    const { value } = operation;
    const same = byLength.get(value.length) ?? new Map<string, number>();
    byLength.set(value.length, same);
    same.set(value, Math.min(invokedAtMicros, same.get(value) ?? invokedAtMicros));
  }
  return byLength;
};

/** Finds a string with a suffix never appended, two strings where neither is a prefix, or one that shrank. */
const textsApart = (
  operations: readonly HistoryOperation[],
  name: string,
): Contradiction | null => {
  const textOf = ({ result }: HistoryOperation): string =>
    result?.kind === 'value' ? (result.value ?? '') : '';
  const appended = appendedIn(operations);
  const wasAppended = (text: string, micros: number): boolean =>
    [...appended].some(([length, same]) => (same.get(text.slice(-length)) ?? Infinity) <= micros);
  const shown = ({ operation }: HistoryOperation, text: string): string =>
    operation.key === '' ? text : `${name} = ${text}`;
  let longest: HistoryOperation | undefined;
  /** The longest string read up to each response time. */
  const moments: number[] = [];
  const known: HistoryOperation[] = [];
  for (const read of readsIn(operations)) {
    const [text, most] = [textOf(read), longest === undefined ? '' : textOf(longest)];
    const place = countBelow(moments, read.invokedAtMicros);
    const before = known[place - 1];
    const [short, long] = text.length < most.length ? [text, most] : [most, text];
    const said = (other: HistoryOperation, from: number): Contradiction => ({
      atMicros: endOf(read),
      operations: [other, read],
      sentence: `${read.client} read ${shown(read, partOf(text, from))}, where ${alsoRead(other, read)} ${partOf(textOf(other), from)}`,
      starts: [],
    });
    if (text !== '' && !wasAppended(text, endOf(read)))
      return {
        atMicros: endOf(read),
        operations: [read],
        sentence: `${describeOperation(read)}, but no client had appended its last element`,
        starts: [],
      };
    if (longest !== undefined && !long.startsWith(short)) {
      let from = 0;
      while (long[from] === short[from]) from += 1;
      return said(longest, from);
    }
    if (before !== undefined && textOf(before).length > text.length)
      return said(before, text.length);
    if (longest === undefined || text.length > most.length) {
      longest = read;
      moments.push(endOf(read));
      known.push(read);
    }
  }
  return null;
};

const SHOWN_BEFORE = 12;
const SHOWN_AFTER = 28;

/** Returns an excerpt around a position, if the string is too long to show in full. */
const partOf = (text: string, place: number): string => {
  if (text.length <= SHOWN_BEFORE + SHOWN_AFTER) return describeValue(text === '' ? null : text);
  const from = Math.max(0, place - SHOWN_BEFORE);
  const until = place + SHOWN_AFTER;
  return `${from > 0 ? '…' : ''}${text.slice(from, until)}${until < text.length ? '…' : ''}`;
};

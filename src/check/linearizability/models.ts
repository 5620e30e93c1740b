import { elementsOf } from '../../sim/clients/elements.ts';
import type { HistoryOperation, KeyOperation } from '../history.ts';
import { type CompiledModel, isOk, numbering, observesOnly, REFUSED } from './compiled-model.ts';
import { compileStrings, type StringEncoding } from './string-model.ts';

/**
 * The sequential specification of one key.
 *
 * - `key-value`: a string or nothing. Supports put, get, cas and delete; append, insertAt and
 *   deleteAt treat it as a comma-separated list, and add as a number.
 * - `register`: put, get and delete. `cas-register` adds cas.
 * - `text`: put, get, cas, delete, and append without a separator.
 * - `append-list`: append, and get of the whole list. Delete empties it.
 * - `counter`: add, and get of the sum.
 * - `set`: insert, and get of all members. Delete empties it.
 */
export type ModelName =
  | 'key-value'
  | 'register'
  | 'cas-register'
  | 'text'
  | 'append-list'
  | 'counter'
  | 'set';

export const MODEL_NAMES: readonly ModelName[] = [
  'key-value',
  'register',
  'cas-register',
  'text',
  'append-list',
  'counter',
  'set',
];

const KINDS: Readonly<Record<ModelName, readonly KeyOperation['kind'][]>> = {
  'key-value': ['put', 'get', 'cas', 'append', 'insertAt', 'deleteAt', 'add', 'delete'],
  register: ['put', 'get', 'delete'],
  'cas-register': ['put', 'get', 'cas', 'delete'],
  text: ['put', 'get', 'cas', 'append', 'delete'],
  'append-list': ['append', 'get', 'delete'],
  counter: ['add', 'get'],
  set: ['insert', 'get', 'delete'],
};

const isStringModel = (model: ModelName): boolean =>
  model === 'key-value' || model === 'register' || model === 'cas-register' || model === 'text';

/** A key's initial value; empty by default. */
export type Initial =
  | { readonly kind: 'empty' }
  | { readonly kind: 'value'; readonly value: string }
  /** An unknown value. */
  | { readonly kind: 'unknown' };

export const EMPTY: Initial = { kind: 'empty' };

/** Returns the reason that an initial value is invalid for a model, or null. */
export const whyNotInitial = (model: ModelName, initial: Initial): string | null => {
  if (initial.kind === 'empty') return null;
  if (model === 'counter' && initial.kind === 'value')
    return Number.isFinite(Number(initial.value))
      ? null
      : `a counter cannot start with ${initial.value}`;
  if (isStringModel(model)) return null;
  return initial.kind === 'unknown'
    ? `only registers can have an unknown initial value, but the model is ${model}`
    : `the model ${model} cannot start with ${initial.value}`;
};

/** Returns the reason that a model does not support an operation, or null. */
export const whyNotInModel = (model: ModelName, record: HistoryOperation): string | null => {
  const { operation, result, outcome, id } = record;
  if (operation.kind === 'other')
    return `${id} uses ${operation.asked}, which the checker does not model`;
  if (!KINDS[model].includes(operation.kind))
    return `${id} uses ${operation.kind}, which the model ${model} does not support`;
  if (outcome !== 'ok') return null;
  if (operation.kind === 'cas' && result?.kind !== 'swapped')
    return `${id} is a compare-and-swap whose response does not say whether it succeeded`;
  if (operation.kind !== 'get') return null;
  const empty = result?.kind === 'value' && result.value === null;
  const fits = isStringModel(model)
    ? result?.kind === 'value'
    : empty || result?.kind === (model === 'counter' ? 'number' : 'list');
  return fits ? null : `${id} is a read whose result the model ${model} cannot represent`;
};

/** Infers a key's model from its operations and responses. */
export const inferModel = (operations: readonly HistoryOperation[]): ModelName => {
  const kinds = new Set<KeyOperation['kind']>();
  for (const { operation } of operations) kinds.add(operation.kind);
  if (kinds.has('insert')) return 'set';
  if (kinds.has('add') && [...kinds].every((kind) => KINDS.counter.includes(kind)))
    return 'counter';
  return operations.some(({ result }) => result?.kind === 'list') ? 'append-list' : 'key-value';
};

/**
 * Converts a response to the model's type. A string store returns counters as text and sets as
 * comma-separated text, which is read with the help of the values `written`.
 */
export const asModelled = (
  model: ModelName,
  record: HistoryOperation,
  written: ReadonlySet<string>,
): HistoryOperation => {
  const { operation, result } = record;
  if (operation.kind !== 'get' || result?.kind !== 'value') return record;
  const text = result.value;
  switch (model) {
    case 'counter': {
      const value = Number(text ?? '0');
      return text === '' || !Number.isFinite(value)
        ? record
        : { ...record, result: { kind: 'number', value } };
    }
    case 'set':
    case 'append-list':
      return { ...record, result: { kind: 'list', values: elementsOf(result, written) } };
    default:
      return record;
  }
};

/**
 * Compiles one key's operations for a search. They must fit the model (`whyNotInModel`) and exclude
 * failed operations.
 *
 * @param initial the key's initial value; null for empty
 */
export const compileModel = (
  model: ModelName,
  operations: readonly HistoryOperation[],
  initial: string | null = null,
): CompiledModel => {
  switch (model) {
    case 'key-value':
    case 'register':
    case 'cas-register':
      return initial === null && isAppendOnly(operations)
        ? compileAppends(operations, (reads) => growthOfList(reads, storedElements))
        : compileStrings(operations, COMMAS, initial);
    case 'text':
      return initial === null && isAppendOnly(operations, false)
        ? compileAppends(operations, growthOfText)
        : compileStrings(operations, TEXT, initial);
    case 'append-list':
      return isAppendOnly(operations)
        ? compileAppends(operations, (reads) => growthOfList(reads, listOf))
        : compileStrings(operations, QUOTED, null);
    case 'counter':
      return compileCounter(operations, Number(initial ?? '0'));
    case 'set':
      return compileSet(operations);
  }
};

const listOf = (record: HistoryOperation): readonly string[] =>
  record.result?.kind === 'list' ? record.result.values : [];

const storedValue = (record: HistoryOperation): string | null =>
  record.result?.kind === 'value' ? record.result.value : null;

const storedElements = (record: HistoryOperation): readonly string[] =>
  record.result?.kind === 'value' ? elementsOf(record.result) : [];

const quotedList = (record: HistoryOperation): string | null => {
  const values = listOf(record);
  return values.length === 0 ? null : values.map((value) => JSON.stringify(value)).join('');
};

const asItIs = (value: string): string => value;

const COMMAS: StringEncoding = { separator: ',', piece: asItIs, read: storedValue };
const TEXT: StringEncoding = { separator: '', piece: asItIs, read: storedValue };
const QUOTED: StringEncoding = { separator: '', piece: JSON.stringify, read: quotedList };

const isAppendOnly = (operations: readonly HistoryOperation[], isSplitByComma = true): boolean =>
  operations.some(({ operation }) => operation.kind === 'append') &&
  operations.every(
    (record) =>
      record.operation.kind === 'get' ||
      (record.operation.kind === 'append' &&
        record.operation.value !== '' &&
        !(isSplitByComma && record.operation.value.includes(',')) &&
        (!isOk(record) || record.result === null || record.result.kind === 'done')),
  );

type Step = (state: number) => number;

/** The longest read of a grow-only value, with functions that compare other operations to it. */
interface Growth {
  /** Its length in elements or characters. */
  readonly length: number;
  readonly lengthOf: (read: HistoryOperation) => number;
  /** Whether a read returned a prefix of the longest. */
  readonly begins: (read: HistoryOperation) => boolean;
  /** Returns the length after an append, or REFUSED if the longest read continues differently. */
  readonly grow: (length: number, value: string) => number;
  /** Whether the longest read can contain an appended value. */
  readonly shows: (value: string) => boolean;
}

const growthOfList = (
  reads: readonly HistoryOperation[],
  elements: (read: HistoryOperation) => readonly string[],
): Growth => {
  const longest = reads
    .map(elements)
    .reduce<readonly string[]>((best, list) => (list.length > best.length ? list : best), []);
  const shown = new Set(longest);
  return {
    length: longest.length,
    lengthOf: (read) => elements(read).length,
    begins: (read) => elements(read).every((value, index) => value === longest[index]),
    grow: (length, value) => (longest[length] === value ? length + 1 : REFUSED),
    shows: (value) => shown.has(value),
  };
};

const growthOfText = (reads: readonly HistoryOperation[]): Growth => {
  const textOf = (read: HistoryOperation): string => storedValue(read) ?? '';
  const longest = reads
    .map(textOf)
    .reduce((best, text) => (text.length > best.length ? text : best), '');
  return {
    length: longest.length,
    lengthOf: (read) => textOf(read).length,
    begins: (read) => longest.startsWith(textOf(read)),
    grow: (length, value) => (longest.startsWith(value, length) ? length + value.length : REFUSED),
    shows: (value) => longest.includes(value),
  };
};

/**
 * Compiles an append-only list or string. Every read is a prefix of the longest, so before the last
 * read each append must supply exactly the next part, and reads are ordered by length. The state is
 * the current length and the number of reads done. After the last read, nothing is refused.
 */
const compileAppends = (
  operations: readonly HistoryOperation[],
  growthOf: (reads: readonly HistoryOperation[]) => Growth,
): CompiledModel => {
  const reads = operations.filter((record) => record.operation.kind === 'get' && isOk(record));
  const growth = growthOf(reads);
  const lengths = reads.map(growth.lengthOf).sort((a, b) => a - b);
  const width = lengths.length + 1;
  const free = (growth.length + 1) * width;
  const stateOf = (length: number, done: number): number =>
    done === lengths.length ? free : length * width + done;
  const transition = (record: HistoryOperation): Step => {
    const { operation } = record;
    if (operation.kind === 'append') {
      return (state) => {
        if (state === free) return free;
        const length = Math.floor(state / width);
        const done = state % width;
        if ((lengths[done] ?? 0) <= length) return REFUSED;
        const grown = growth.grow(length, operation.value);
        return grown === REFUSED ? REFUSED : stateOf(grown, done);
      };
    }
    if (!isOk(record)) return (state) => state;
    const length = growth.lengthOf(record);
    const begins = growth.begins(record);
    return (state) => {
      const done = state % width;
      const fits = begins && Math.floor(state / width) === length && lengths[done] === length;
      return fits ? stateOf(length, done + 1) : REFUSED;
    };
  };
  const steps = operations.map(transition);
  const observes = operations.map(observesOnly);
  return {
    initial: stateOf(0, 0),
    step: (state, index) => (steps[index] as Step)(state), // in range
    commits: (_, index) => observes[index] === true,
    blind: operations.map(() => false),
    neverNeeded: operations.map(
      (record) =>
        !isOk(record) &&
        !(record.operation.kind === 'append' && growth.shows(record.operation.value)),
    ),
    values: null,
  };
};

/** Rounds sums to nine decimal places, so that 0.1 + 0.2 is 0.3. */
const exact = (value: number): number =>
  Number.isInteger(value) ? value : Number(value.toFixed(9));

const compileCounter = (operations: readonly HistoryOperation[], start: number): CompiledModel => {
  const { numberOf, values } = numbering<number>();
  const zero = numberOf(start);
  const transition = (record: HistoryOperation): Step => {
    const { operation, result } = record;
    const told = isOk(record) && result?.kind === 'number' ? numberOf(exact(result.value)) : null;
    if (operation.kind !== 'add') {
      if (!isOk(record)) return (state) => state;
      return (state) => (state === (told ?? zero) ? state : REFUSED);
    }
    return (state) => {
      const after = numberOf(exact((values[state] ?? 0) + operation.amount));
      return told === null || told === after ? after : REFUSED;
    };
  };
  const steps = operations.map(transition);
  const isObserved = operations.some(
    (record) => isOk(record) && (observesOnly(record) || record.result?.kind === 'number'),
  );
  const observes = operations.map(observesOnly);
  return {
    initial: zero,
    step: (state, index) => (steps[index] as Step)(state), // in range
    commits: (_, index) => observes[index] === true,
    blind: operations.map(() => false),
    neverNeeded: operations.map(
      (record) =>
        !isOk(record) &&
        (!isObserved || record.operation.kind !== 'add' || record.operation.amount === 0),
    ),
    values: null,
  };
};

/** Encodes a set as a string of fixed-width member numbers in ascending order. */
const memberText = (members: readonly number[]): string =>
  members.map((member) => String.fromCharCode(member >>> 16, member & 0xffff)).join('');

const withMember = (text: string, member: number): string => {
  let low = 0;
  let high = text.length / 2;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const found = text.charCodeAt(middle * 2) * 65536 + text.charCodeAt(middle * 2 + 1);
    if (found === member) return text;
    if (found < member) low = middle + 1;
    else high = middle;
  }
  return text.slice(0, low * 2) + memberText([member]) + text.slice(low * 2);
};

/**
 * Compiles a set. Without deletes, reads are ordered by size, and an insertion may go next exactly
 * if the next read contains its member. Linearizing it immediately is then always safe, so the
 * search never branches.
 */
const compileSet = (operations: readonly HistoryOperation[]): CompiledModel => {
  const members = numbering<string>();
  const states = numbering<string>();
  const grows = operations.every(({ operation }) => operation.kind !== 'delete');
  const membersOf = (record: HistoryOperation): readonly number[] =>
    [...new Set(listOf(record))].map(members.numberOf).sort((a, b) => a - b);
  const reads = operations
    .filter((record) => record.operation.kind === 'get' && isOk(record))
    .map(membersOf)
    .sort((a, b) => a.length - b.length)
    .map((list) => ({ text: memberText(list), members: new Set(list) }));
  const stateOf = (text: string, done: number): number => {
    if (!grows) return states.numberOf(text);
    return done === reads.length ? free : states.numberOf(`${done}:${text}`);
  };
  const partsOf = (state: number): { text: string; done: number } => {
    const name = states.values[state] ?? '';
    const colon = grows ? name.indexOf(':') : -1;
    return { text: name.slice(colon + 1), done: grows ? Number(name.slice(0, colon)) : 0 };
  };
  const free = states.numberOf('free');
  const transition = (record: HistoryOperation): Step => {
    const { operation } = record;
    switch (operation.kind) {
      case 'insert': {
        const member = members.numberOf(operation.value);
        return (state) => {
          if (grows && state === free) return free;
          const { text, done } = partsOf(state);
          if (grows && reads[done]?.members.has(member) !== true) return REFUSED;
          return stateOf(withMember(text, member), done);
        };
      }
      case 'delete':
        return () => stateOf('', 0);
      default: {
        if (!isOk(record)) return (state) => state;
        const shown = memberText(membersOf(record));
        return (state) => {
          const { text, done } = partsOf(state);
          if (text !== shown) return REFUSED;
          if (!grows) return state;
          return reads[done]?.text === shown ? stateOf(text, done + 1) : REFUSED;
        };
      }
    }
  };
  const steps = operations.map(transition);
  const everShown = new Set(reads.flatMap((list) => [...list.members]));
  const neverShown = (operation: KeyOperation): boolean =>
    operation.kind === 'get' ||
    (operation.kind === 'insert' && !everShown.has(members.numberOf(operation.value)));
  const commits = operations.map(
    (record) => observesOnly(record) || (grows && record.operation.kind === 'insert'),
  );
  return {
    initial: stateOf('', 0),
    step: (state, index) => (steps[index] as Step)(state), // in range
    commits: (_, index) => commits[index] === true,
    blind: operations.map(({ operation }) => operation.kind === 'delete'),
    neverNeeded: operations.map((record) => !isOk(record) && neverShown(record.operation)),
    values: null,
  };
};

import { type NodeId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { CopyState } from '../../sim/protocol/copies.ts';
import { keyCopy, operationCopies, type RequestedOperation } from '../copies/copy.ts';
import { commandText, resultText } from '../presentation/words.ts';
import type { ClientSession } from '../replica/key-value.ts';
import { inNodeOrder } from '../replica/quorum.ts';
import type { Chip, List, PerServerValues, Phrase, Readings } from './value.ts';

/** An array or a `SharedList`. */
interface Sequence<Item> {
  readonly length: number;
  at(position: number): Item | undefined;
}

/** Shows a value without a key as a chip. */
const value = (text: string | null | undefined, state?: CopyState): Chip | null =>
  text === null || text === undefined ? null : { id: text, label: text, state };

/** Shows a key's value, or its tombstone, as a chip. */
const write = (
  written: { readonly key: string; readonly value: string | null },
  state?: CopyState,
): Chip => {
  const { id, label } = keyCopy(written.key, written.value, 'held');
  return { id, label, state };
};

/** Puts a separator between phrases. */
const joined = (phrases: readonly Phrase[], separator = ' '): Phrase =>
  phrases.map((phrase, position) => (position === 0 ? phrase : [separator, phrase]));

/** Shows `(a, b)`. */
const tuple = (...phrases: readonly Phrase[]): Phrase => ['(', joined(phrases, ', '), ')'];

/** Shows an operation's writes as chips, and a read as words. */
const command = (requested: RequestedOperation, state?: CopyState): Phrase => {
  const chips = operationCopies(requested).map(({ id, label }) => ({ id, label, state }));
  return chips.length === 0 ? commandText(requested.operation) : joined(chips);
};

/** Shows a log entry as a chip with its index. */
const entry = (index: number, label: string, epoch?: number, state?: CopyState): Chip => ({
  id: label,
  label,
  index,
  epoch,
  state,
});

/**
 * Shows a sequence, without its first `start` items. `format` gets an index from 1. Its text must depend only on
 * its arguments, because two lists of the same `items` are taken to be equal without formatting them.
 */
const list = <Item>(
  items: Sequence<Item>,
  format: (item: Item, index: number) => Phrase,
  start = 0,
): List => ({
  kind: 'list',
  sources: [items],
  length: items.length - start,
  itemAt: (position) => {
    const item = items.at(start + position);
    return item === undefined ? null : format(item, start + position + 1);
  },
});

/** Shows a few finished phrases. */
const items = (phrases: readonly Phrase[]): List => list(phrases, (phrase) => phrase);

/** Shorter keys come first, so that c2 precedes c10. */
const compareKeys = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : 1);

const sortedEntries = <Key, Item>(
  source: ReadonlyMap<Key, Item>,
): readonly (readonly [Key, Item])[] => [...source].sort(([a], [b]) => compareKeys(`${a}`, `${b}`));

/** Shows a map's entries in the order of their keys. The words of `format` must depend only on its arguments. */
const map = <Key extends string | number, Item>(
  source: ReadonlyMap<Key, Item>,
  format: (item: Item, key: Key) => Phrase,
): List => {
  let sorted: readonly (readonly [Key, Item])[] | undefined;
  return {
    kind: 'list',
    sources: [source],
    length: source.size,
    itemAt: (position) => {
      sorted ??= sortedEntries(source);
      const pair = sorted[position];
      return pair === undefined ? null : format(pair[1], pair[0]);
    },
  };
};

/** Builds a list from `source` only when it is needed, so that a step that leaves a long log alone does not copy it. */
const derived = <Source extends object>(source: Source, build: (source: Source) => List): List => {
  let built: List | undefined;
  const get = (): List => {
    built ??= build(source);
    return built;
  };
  return {
    kind: 'list',
    sources: [source],
    get length() {
      return get().length;
    },
    itemAt: (position) => get().itemAt(position),
  };
};

/** Like `map`, with any number of items for each entry. */
const flatMap = <Key extends string | number, Item>(
  source: ReadonlyMap<Key, Item>,
  format: (item: Item, key: Key) => readonly Phrase[],
): List =>
  derived(source, () => items(sortedEntries(source).flatMap(([key, item]) => format(item, key))));

/** Shows several lists as one. */
const concat = (...lists: readonly List[]): List => ({
  kind: 'list',
  sources: lists.flatMap(({ sources }) => sources),
  length: lists.reduce((sum, { length }) => sum + length, 0),
  itemAt: (position) => {
    let offset = position;
    for (const { itemAt, length } of lists) {
      if (offset < length) return itemAt(offset);
      offset -= length;
    }
    return null;
  },
});

/** Shows a number for each key or client: `c1: 2`. */
const counts = (source: ReadonlyMap<string, number>): List =>
  map(source, (count, key) => `${key}: ${count}`);

/** Shows the values of a key-value store. */
const store = (values: ReadonlyMap<string, string>): List =>
  map(values, (stored, key) => write({ key, value: stored }, 'applied'));

/** Shows each client's last request and its result: `c1#2: done`. */
const sessions = (source: ReadonlyMap<NodeId, ClientSession>): List =>
  map(
    source,
    ({ result, sequence }, client) =>
      `${operationIdOf({ client, sequence })}: ${resultText(result)}`,
  );

/** Shows a variable that is a set of servers. */
const servers = (ids: Iterable<NodeId>): List => items(inNodeOrder([...ids]));

/** Shows a set of servers inside a phrase: `{n1, n2}`. */
const set = (ids: Iterable<NodeId>): string => `{${inNodeOrder([...ids]).join(', ')}}`;

/** Shows one short value for each of these servers. */
const table = (
  ids: Iterable<NodeId>,
  cellOf: (id: NodeId, position: number) => Phrase | undefined,
): PerServerValues => ({
  kind: 'table',
  cells: new Map([...ids].map((id, position) => [id, cellOf(id, position) ?? null])),
});

/** Like `table`, from one record for each server. */
const tableOf = <Row extends { readonly id: NodeId }>(
  rows: readonly Row[],
  cellOf: (row: Row) => Phrase,
): PerServerValues => ({ kind: 'table', cells: new Map(rows.map((row) => [row.id, cellOf(row)])) });

/** Hides declared variables, and says why. */
const hidden = (reason: string, ...names: readonly string[]): Readings =>
  Object.fromEntries(names.map((name) => [name, { kind: 'hidden', reason }]));

/** Shows variables only on the servers that have a role, such as `the leader`. */
const onlyOn = (role: string, hasRole: boolean, readings: Readings): Readings =>
  hasRole ? readings : hidden(`Only ${role} uses it.`, ...Object.keys(readings));

/** The forms in which a protocol's `teaching/variables.ts` shows its state. */
export const show = {
  value,
  write,
  joined,
  tuple,
  command,
  entry,
  list,
  items,
  map,
  flatMap,
  concat,
  derived,
  counts,
  store,
  sessions,
  servers,
  set,
  table,
  tableOf,
  hidden,
  onlyOn,
};

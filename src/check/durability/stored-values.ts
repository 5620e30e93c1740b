import { isMap } from '../../sim/data/shared-map.ts';
import { segmentsOf } from '../../text/prose.ts';

/** Numbers count only under these names, or indexes and terms would pass for written values. */
const VALUE_NAMES: ReadonlySet<unknown> = new Set(['value', 'amount']);

const membersOf = (data: object): readonly (readonly [unknown, unknown])[] => {
  if (isMap(data)) return [...data];
  if (!(Symbol.iterator in data)) return Object.entries(data);
  return Array.from(data as Iterable<unknown>, (item) => [null, item]); // it has an iterator
};

const SEPARATORS = /[\s=:,"{}[\]|+]+/;
const NODE_NAME = /^[nc]\d+$/;
/** Under these names, `n2` is a node and not a written value. */
const NODE_FIELD =
  /^(?:id|node|by|from|to|client|server|leader|primary|votedFor|origin|sender|replica|site|home|coordinator|writer|proposer|peers|members|servers)$/;

const namesNodes = (item: unknown): boolean =>
  Array.isArray(item) ? item.every(namesNodes) : typeof item === 'string' && NODE_NAME.test(item);

/** Tells a record such as `{ value: 'a', time: 3 }`, whose field names are no data, from a table. */
const isRecord = (item: object): boolean => 'value' in item && Object.keys(item).length > 1;

interface SearchOptions {
  /** Whether a number directly under the key is a value. In `versions: { x: 2 }` it is not. */
  readonly countsNumbers?: boolean;
  /** Returns whether a part of the data is about some other write. */
  readonly skips?: (part: object) => boolean;
  /** The parts of the data that are left out. */
  readonly excluded?: ReadonlySet<unknown> | undefined;
  /** The values that clients wrote, which are never taken apart. */
  readonly written?: ReadonlySet<string>;
}

/** Creates a reader of the words in a protocol's own encoding, such as the command `put x=1`. */
const createWordReader = (written: ReadonlySet<string>): ((text: string) => readonly string[]) => {
  const phrases = [...written]
    .filter((value) => SEPARATORS.test(value))
    .map((value) => ({ key: '', value }));
  return (text) => {
    if (written.has(text)) return [text];
    if (phrases.length === 0) return text.split(SEPARATORS);
    return segmentsOf(text, phrases).flatMap((each) =>
      each.isValue ? each.text : each.text.split(SEPARATORS),
    );
  };
};

/**
 * Returns the values that a server's memory or disk holds together with a key, in any layout: a log
 * entry, a map, an encoded command. With a null key it returns all values.
 */
export const valuesStoredWith = (
  data: unknown,
  key: string | null,
  { countsNumbers = true, excluded, skips, written = new Set() }: SearchOptions = {},
): ReadonlySet<string> => {
  const wordsOf = createWordReader(written);
  const values = new Set<string>();
  const searched = new Set<unknown>();
  const collected = new Set<unknown>();
  const open: (readonly [item: unknown, isWithKey: boolean])[] = [[data, key === null]];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [item, isWithKey] = next;
    if (excluded?.has(item)) continue;
    if (typeof item === 'string') {
      const words = wordsOf(item);
      const keyIndex = words.indexOf(key ?? '');
      if (isWithKey) for (const value of [item, ...words]) values.add(value);
      else if (keyIndex >= 0) for (const value of words.toSpliced(keyIndex, 1)) values.add(value);
    }
    const visited = isWithKey ? collected : searched;
    if (typeof item !== 'object' || item === null || visited.has(item)) continue;
    visited.add(item);
    if (skips?.(item)) continue;
    const isTable = !isRecord(item);
    const members = membersOf(item).filter(
      ([name, member]) =>
        (isTable && name === key) ||
        !(typeof name === 'string' && NODE_FIELD.test(name) && namesNodes(member)),
    );
    const keyIndex = members.findIndex(([name, member]) => member === key && name !== 'value');
    const isInside = isWithKey || keyIndex >= 0;
    for (const [index, [name, member]] of members.entries()) {
      // The key itself must not pass for the value of x=x.
      if (index === keyIndex && (!isWithKey || name === 'key')) continue;
      const isUnderKey = isTable && name !== null && name === key;
      if (typeof member !== 'number') open.push([member, isInside || isUnderKey]);
      else if ((countsNumbers && isUnderKey) || (isInside && VALUE_NAMES.has(name)))
        values.add(String(member));
      // A table by node is bookkeeping, such as a version vector.
      if (isInside && isTable && name !== null && !namesNodes(name)) open.push([name, true]);
    }
  }
  return values;
};

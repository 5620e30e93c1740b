import { formatCount } from '../../../../kit/presentation/words.ts';
import { wordsOf } from '../../../../session/text/format.ts';
import { isMap } from '../../../../sim/data/shared-map.ts';

/** Longer lists show only their last items. */
const MAX_ITEMS = 3;
const MAX_DEPTH = 4;

/** Formats data on one line: `{term: 2, command: put}`. Long iterables are truncated at the front. */
export const formatData = (value: unknown, depth = 0): string => {
  if (value === null || value === undefined) return 'nothing';
  if (typeof value === 'string') return value === '' ? '""' : value;
  if (typeof value !== 'object') return String(value);
  if (isMap(value)) return formatData(Object.fromEntries(value), depth);
  const list = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : null; // checked above
  if (depth >= MAX_DEPTH) return list === null ? '{…}' : `[${list.length}]`;
  if (list !== null) {
    if (list.length === 0) return 'empty';
    const shown = list.slice(-MAX_ITEMS).map((item) => formatData(item, depth + 1));
    const before = list.length - shown.length;
    return `[${before > 0 ? `${before} more, ` : ''}${shown.join(', ')}]`;
  }
  const entries = Object.entries(value);
  if (entries.length === 0) return 'empty';
  return `{${entries.map(([name, item]) => `${name}: ${formatData(item, depth + 1)}`).join(', ')}}`;
};

/** Summarises a structured value as `8 items` or its field names. Returns null for a simple value. */
export const summariseData = (value: unknown): string | null => {
  if (typeof value !== 'object' || value === null) return null;
  if (isMap(value)) return summariseData(Object.fromEntries(value));
  if (Symbol.iterator in value) {
    const items = [...(value as Iterable<unknown>)]; // checked above
    const hasParts = items.some((item) => typeof item === 'object' && item !== null);
    return hasParts ? formatCount(items.length, 'item') : null;
  }
  return Object.keys(value).map(wordsOf).join(', ') || null;
};

/** Returns an object's fields, or wraps any other value as one field. */
export const topLevelFields = (
  value: unknown,
): readonly { readonly name: string; readonly value: unknown }[] =>
  typeof value === 'object' && value !== null && !(Symbol.iterator in value)
    ? Object.entries(value).map(([name, item]) => ({ name: wordsOf(name), value: item }))
    : [{ name: 'content', value }];

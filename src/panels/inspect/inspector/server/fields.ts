import { wordsOf } from '../../../../session/text/format.ts';
import { type Operation, operationText } from '../../../../sim/clients/operation.ts';
import { isMap } from '../../../../sim/data/shared-map.ts';
import { isObject } from '../../../../sim/data/type-guards.ts';
import { formatData } from './format-data.ts';

/** A named field with a formatted value or nested fields. */
export type DataField = { readonly name: string } & (
  | { readonly kind: 'value'; readonly text: string }
  | { readonly kind: 'fields'; readonly fields: readonly DataField[] }
);

/** Longer lists show only their last items. */
const MAX_ITEMS = 8;
/** Deeper values are formatted on one line. */
const MAX_DEPTH = 3;

const isList = (value: object): value is Iterable<unknown> => Symbol.iterator in value;

/** Formats an operation or client request, or returns null for other values. */
const knownText = (name: string, value: unknown): string | null => {
  if (!isObject(value)) return null;
  if (name === 'operation' && 'kind' in value) {
    return operationText(value as Operation) ?? null; // protocols store client operations under this name
  }
  return 'client' in value && 'sequence' in value && Object.keys(value).length === 2
    ? `${value.client}#${value.sequence}`
    : null;
};

/** Converts one named value to a field. */
export const toDataField = (name: string, value: unknown, depth = 0): DataField => {
  const known = knownText(name, value);
  if (known !== null) return { kind: 'value', name, text: known };
  const fields = depth < MAX_DEPTH && isObject(value) ? toDataFields(value, depth + 1) : [];
  return fields.length === 0
    ? { kind: 'value', name, text: formatData(value) }
    : { kind: 'fields', name, fields };
};

/**
 * Converts plain data to a tree of fields. List items are numbered, long lists are truncated at the
 * front, and a list of primitives becomes one value.
 */
export const toDataFields = (value: object, depth = 0): readonly DataField[] => {
  if (isMap(value)) return toDataFields(Object.fromEntries(value), depth);
  if (!isList(value)) {
    return Object.entries(value).map(([name, item]) => toDataField(wordsOf(name), item, depth));
  }
  const items = [...value];
  if (!items.some(isObject)) return [];
  const hidden = Math.max(0, items.length - MAX_ITEMS);
  const shown = items
    .slice(hidden)
    .map((item, place) => toDataField(`${hidden + place + 1}`, item, depth));
  return hidden === 0
    ? shown
    : [{ kind: 'value', name: 'before', text: `${hidden} more` }, ...shown];
};

import { isSameValue } from '../../sim/data/same-value.ts';
import { isMap } from '../../sim/data/shared-map.ts';

/** A variable that an event has changed, with its new value if that is short. */
interface ChangedVariable {
  readonly name: string;
  readonly value: string | null;
}

const MAX_VALUE_LENGTH = 3;

const entriesOf = (value: unknown): ReadonlyMap<unknown, unknown> =>
  new Map<unknown, unknown>(
    isMap(value) ? value : Object.entries(value instanceof Object ? value : {}),
  );

const differences = (before: unknown, after: unknown) => {
  const [old, now] = [entriesOf(before), entriesOf(after)];
  return [...new Set([...now.keys(), ...old.keys()])]
    .map((key) => ({ key: String(key), was: old.get(key), is: now.get(key) }))
    .filter(({ is, was }) => !isSameValue(was, is));
};

/**
 * Formats a value if it is short, and otherwise returns null. A longer number is usually a clock reading or a hash,
 * which would mean nothing to the reader.
 */
const formatShort = (value: unknown): string | null => {
  if (value === null) return 'none';
  const isScalar = typeof value === 'number' || (typeof value === 'string' && value !== '');
  return typeof value === 'boolean' || (isScalar && String(value).length <= MAX_VALUE_LENGTH)
    ? String(value)
    : null;
};

/** Lists the variables in which two states differ, named as in the server's panel: `commitIndex`, `matchIndex[n2]`. */
export const listChangedVariables = (before: unknown, after: unknown): readonly ChangedVariable[] =>
  differences(before, after).map(({ is, key, was }) => {
    const [entry, other] = differences(was, is);
    return entry && !other && /^[nc]\d+$/.test(entry.key)
      ? { name: `${key}[${entry.key}]`, value: formatShort(entry.is) }
      : { name: key, value: formatShort(is) };
  });

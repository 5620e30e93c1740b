import { formatValue } from '../../sim/data/format-value.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { isMap } from '../../sim/data/shared-map.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { isDeepEqual } from '../node/values.ts';

/** One difference between two states. */
export interface StateDifference {
  /** `currentTerm`, `matchIndex.n3` or `log[4].term`. An element of a set has the set's path. */
  readonly path: string;
  /** Null if the value was added. */
  readonly before: string | null;
  /** Null if the value was removed. */
  readonly after: string | null;
  /** The change without its path: `1 → 2`, `added 7` or `removed 7`. */
  readonly text: string;
}

const added = (path: string, value: unknown): StateDifference => {
  const after = formatValue(value);
  return { path, before: null, after, text: `added ${after}` };
};

const removed = (path: string, value: unknown): StateDifference => {
  const before = formatValue(value);
  return { path, before, after: null, text: `removed ${before}` };
};

const replaced = (path: string, one: unknown, other: unknown): StateDifference => {
  // The string "1" must not look like the number 1.
  const looksSame = formatValue(one) === formatValue(other);
  const format = (value: unknown): string =>
    looksSame && typeof value === 'string' ? JSON.stringify(value) : formatValue(value);
  const [before, after] = [format(one), format(other)];
  return { path, before, after, text: `${before} → ${after}` };
};

const shapeOf = (value: unknown): 'scalar' | 'set' | 'list' | 'record' => {
  if (!isObject(value)) return 'scalar';
  if (value instanceof Set) return 'set';
  return !isMap(value) && Symbol.iterator in value ? 'list' : 'record';
};

/** Returns the parts of a list, map or object by their paths. */
const partsOf = (path: string, value: object): ReadonlyMap<string, unknown> =>
  new Map(
    shapeOf(value) === 'list'
      ? [...(value as Iterable<unknown>)].map((item, index) => [`${path}[${index}]`, item])
      : (isMap(value) ? [...value] : Object.entries(value)).map(([key, item]) => [
          path === '' ? formatValue(key) : `${path}.${formatValue(key)}`,
          item,
        ]),
  );

const lackedBy = (other: ReadonlySet<unknown>, set: ReadonlySet<unknown>): readonly unknown[] =>
  [...set].filter(
    (item) =>
      !other.has(item) && !(isObject(item) && [...other].some((each) => isDeepEqual(each, item))),
  );

const diff = (path: string, one: unknown, other: unknown): readonly StateDifference[] => {
  if (Object.is(one, other)) return [];
  if (!isObject(one) || !isObject(other) || shapeOf(one) !== shapeOf(other))
    return [replaced(path, one, other)];
  if (one instanceof Set && other instanceof Set)
    return [
      ...lackedBy(other, one).map((item) => removed(path, item)),
      ...lackedBy(one, other).map((item) => added(path, item)),
    ];
  const [before, after] = [partsOf(path, one), partsOf(path, other)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((part) => {
    if (!before.has(part)) return added(part, after.get(part));
    if (!after.has(part)) return removed(part, before.get(part));
    return diff(part, before.get(part), after.get(part));
  });
};

/** Lists every change that an event made to a running server's variables, in full. */
export const stateChanges = ({
  after,
  before,
  node,
}: Pick<EventRecord, 'after' | 'before' | 'node'>): readonly StateDifference[] =>
  before === null || after === null || node === null || !isServerId(node)
    ? []
    : diff('', before.context, after.context);

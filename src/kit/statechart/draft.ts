/* A small `produce`, after Immer's. Unlike the drafts of a whole step, it takes data that is not frozen, and freezes nothing. */
import { isObject } from '../../sim/data/type-guards.ts';
import { deepCopy } from '../node/drafts.ts';
import { childrenOf, isSameList } from '../node/values.ts';

/** An array or a plain object, by its indexes or names. */
type Slots = Record<string, unknown>;

const isPlain = (value: unknown): value is Slots =>
  Array.isArray(value) || (isObject(value) && Object.getPrototypeOf(value) === Object.prototype);

const copySlots = (slots: Slots): Slots =>
  Array.isArray(slots) ? ([...slots] as never) : { ...slots };

const isEqual = (one: unknown, other: unknown): boolean =>
  isObject(one) &&
  isObject(other) &&
  Object.getPrototypeOf(one) === Object.getPrototypeOf(other) &&
  isSameList(childrenOf(one), childrenOf(other), isEqual);

const hasSameSlots = (one: Slots, other: Slots): boolean => {
  const keys = Object.keys(one);
  return (
    keys.length === Object.keys(other).length &&
    one['length'] === other['length'] &&
    keys.every((key) => key in other && Object.is(one[key], other[key]))
  );
};

/**
 * Lets `change` write to a draft of `base`, and returns the result. `base` stays as it is at every depth, and the
 * parts that did not change keep their identity. The objects in `shared` are passed through without a draft.
 */
export const produce = <Value extends object>(
  base: Value,
  change: (draft: Value) => void,
  shared: readonly unknown[] = [],
): Value => {
  const finishers = new Map<unknown, () => unknown>();
  const finished = new Map<unknown, unknown>();

  const createDraft = (original: object): object => {
    if (!isPlain(original)) {
      // The methods of Map and Set do not work through a proxy.
      const copy = deepCopy(original);
      finishers.set(copy, () => (isEqual(copy, original) ? original : copy));
      return copy;
    }
    const before = copySlots(original);
    const copy = copySlots(before);
    const isUntouched = (key: string): boolean =>
      Object.hasOwn(before, key) && copy[key] === before[key];
    const draft = new Proxy(copy, {
      get(_, key: string) {
        const child = copy[key];
        if (isObject(child) && isUntouched(key) && !shared.includes(child))
          copy[key] = createDraft(child);
        return copy[key];
      },
    });
    finishers.set(draft, () => {
      for (const key of Object.keys(copy)) {
        if (isUntouched(key)) continue;
        // Assigning an equal value is no change, and so causes no write to disk.
        const isReplaced = !finishers.has(copy[key]);
        const next = finish(copy[key]);
        copy[key] = isReplaced && isEqual(next, before[key]) ? before[key] : next;
      }
      return hasSameSlots(copy, before) ? original : copy;
    });
    return draft;
  };

  /** Replaces the drafts in a value. A new array or object may hold some, as `[...my.log, entry]` does. */
  const finish = (value: unknown): unknown => {
    if (!isObject(value)) return value;
    if (finished.has(value)) return finished.get(value);
    // A cycle ends here, and the step reports it.
    finished.set(value, value);
    const finisher = finishers.get(value);
    if (finisher) finished.set(value, finisher());
    else if (isPlain(value) && !Object.isFrozen(value))
      for (const key of Object.keys(value)) value[key] = finish(value[key]);
    return finished.get(value);
  };

  const draft = createDraft(base) as Value;
  change(draft);
  return finish(draft) as Value;
};

import { isImmutableClass } from '../../kit/node/drafts.ts';
import { isObject } from '../../sim/data/type-guards.ts';

const copyContents = (value: object, copy: object, clone: (each: unknown) => unknown): void => {
  if (value instanceof Map && copy instanceof Map)
    for (const [key, item] of value) copy.set(clone(key), clone(item));
  else if (value instanceof Set && copy instanceof Set)
    for (const item of value) copy.add(clone(item));
  else for (const [key, item] of Object.entries(value)) Reflect.set(copy, key, clone(item));
};

const createLike = (value: object): object => {
  if (Array.isArray(value)) return [];
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  const isBuiltIn = 'getTime' in value || value instanceof RegExp || ArrayBuffer.isView(value);
  return isBuiltIn ? Reflect.construct(value.constructor, [value]) : {};
};

/** `structuredClone` for a server. The engine's own cannot copy a state, which is a proxy during a step. */
export const cloneData = (data: unknown): unknown => {
  const copies = new Map<object, object>();
  const clone = (value: unknown): unknown => {
    if (typeof value === 'function') throw new TypeError('structuredClone cannot copy a function.');
    if (!isObject(value) || isImmutableClass(value)) return value;
    const known = copies.get(value);
    if (known !== undefined) return known;
    const copy = createLike(value);
    copies.set(value, copy);
    copyContents(value, copy, clone);
    return copy;
  };
  return clone(data);
};

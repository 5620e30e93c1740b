import { memoize } from 'es-toolkit/function';

/**
 * Memoizes a function of one object in a `WeakMap`, so that a result is kept only as long as its key is in use. The
 * cast is safe because `memoize` uses neither `size` nor `clear` of its cache.
 */
export const memoizeWeakly = <Key extends object, Result>(
  compute: (key: Key) => Result,
): ((key: Key) => Result) => memoize(compute, { cache: new WeakMap() as Map<Key, Result> });

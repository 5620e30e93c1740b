import { memoize } from 'es-toolkit/function';

/** Keeps a result only as long as its key is in use. `memoize` needs neither `size` nor `clear` of its cache. */
export const memoizeWeakly = <Key extends object, Result>(
  compute: (key: Key) => Result,
): ((key: Key) => Result) => memoize(compute, { cache: new WeakMap() as Map<Key, Result> });

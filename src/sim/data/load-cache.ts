/** Holds what has been loaded on demand for an object, such as a protocol. Unlike a `WeakMap`, it can be emptied. */
export class LoadCache<Key extends object, Value> {
  static readonly #all: { entries: object }[] = [];

  entries: WeakMap<Key, Value> = new WeakMap();

  constructor() {
    LoadCache.#all.push(this);
  }

  /** Empties every cache, as if nothing had been loaded yet. */
  static clearAll(): void {
    for (const cache of LoadCache.#all) cache.entries = new WeakMap();
  }
}

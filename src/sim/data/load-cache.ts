/** Holds what has been loaded on demand for an object, such as a protocol. Unlike a `WeakMap`, it can be emptied. */
export class LoadCache<Key extends object, Value> {
  entries: WeakMap<Key, Value> = new WeakMap();

  /** Discards every entry, as if nothing had been loaded yet. */
  clear(): void {
    this.entries = new WeakMap();
  }
}

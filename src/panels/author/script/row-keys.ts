/** Gives each entry or caption a key that is stable when it moves. */
export class StableRowKeys {
  readonly #keys = new WeakMap<object, string>();
  #last = 0;

  of(shown: object): string {
    const known = this.#keys.get(shown);
    if (known !== undefined) return known;
    this.#last += 1;
    const key = `${this.#last}`;
    this.#keys.set(shown, key);
    return key;
  }
}

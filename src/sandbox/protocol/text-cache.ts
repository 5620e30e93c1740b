/** A cache with texts as keys. It starts afresh when its entries exceed a number of characters. */
export class TextCache<Value> {
  readonly #entries = new Map<string, Value>();
  readonly #maxCharacters: number;
  #characters = 0;

  constructor(maxCharacters: number) {
    this.#maxCharacters = maxCharacters;
  }

  get(key: string): Value | undefined {
    return this.#entries.get(key);
  }

  /** Stores a value and returns it. `characters` is its size, without the key's. */
  set(key: string, value: Value, characters = 0): Value {
    if (this.#characters > this.#maxCharacters) {
      this.#entries.clear();
      this.#characters = 0;
    }
    this.#characters += key.length + characters;
    this.#entries.set(key, value);
    return value;
  }
}

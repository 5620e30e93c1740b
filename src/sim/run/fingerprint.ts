/**
 * Structural hashing in two parallel 32-bit lanes. Equal data has equal hashes. The order of an
 * object's keys matters; machines build their objects in code, so it is the same in every run.
 */

const MULTIPLY_A = 0x9e3779b1;
const MULTIPLY_B = 0x85ebca77;

const START_A = 0x243f6a88;
const START_B = 0x85a308d3;

/** Prefix tags for objects and lists. */
const OBJECT = 0x15;
const LIST = 0x16;

/** A scratch buffer for reading the bits of a non-integer. */
const bytes = new DataView(new ArrayBuffer(8));

/** Most objects are plain, and checking for that is faster than looking for an iterator. */
const isList = (value: object): value is Iterable<unknown> =>
  Array.isArray(value) ||
  (Object.getPrototypeOf(value) !== Object.prototype && Symbol.iterator in value);

/** A field of a hashed message, with both lanes of the message's hash up to and including it. */
interface HashedField {
  key: string;
  value: unknown;
  a: number;
  b: number;
}

/** An incremental hash of numbers, strings and plain data, read as 16 hexadecimal digits. */
export class Fingerprint {
  #a: number;
  #b: number;
  /** The fields of the latest message of each type. */
  #latest: Map<string, HashedField[]> | null = null;
  /** The latest message and the lanes of its own hash, which a broadcast reuses. */
  #message: object | null = null;
  #messageA = 0;
  #messageB = 0;

  constructor(a = START_A, b = START_B) {
    this.#a = a | 0;
    this.#b = b | 0;
  }

  number(value: number): void {
    const low = value | 0;
    this.#fold(low);
    if (low === value) return;
    if (Number.isSafeInteger(value)) {
      this.#fold(((value / 4_294_967_296) | 0) ^ 0x55);
      return;
    }
    bytes.setFloat64(0, value);
    this.#fold(bytes.getInt32(0));
    this.#fold(bytes.getInt32(4));
  }

  text(value: string): void {
    const { length } = value;
    let a = this.#a ^ length;
    let b = this.#b;
    for (let place = 0; place < length; place++) {
      const code = value.charCodeAt(place);
      a = Math.imul(a ^ code, MULTIPLY_A);
      b = Math.imul(b + code, MULTIPLY_B) ^ (a >>> 15);
    }
    this.#a = a;
    this.#b = b;
  }

  /** Hashes plain data: null, booleans, numbers, strings, lists and objects. */
  value(value: unknown): void {
    switch (typeof value) {
      case 'number':
        this.number(value);
        return;
      case 'string':
        this.text(value);
        return;
      case 'boolean':
        this.#fold(value ? 0x11 : 0x12);
        return;
      case 'object':
        if (value === null) this.#fold(0x13);
        else if (isList(value)) this.#iterable(value);
        else this.#object(value);
        return;
      default:
        this.#fold(0x14);
    }
  }

  /** Folds in a message's own hash. */
  message(message: { readonly type: string }): void {
    if (message !== this.#message) this.#hashMessage(message);
    this.#fold(this.#messageA);
    this.#fold(this.#messageB);
  }

  /** The leading fields that a message shares with the previous one of its type are not hashed again. */
  #hashMessage(message: { readonly type: string }): void {
    this.#latest ??= new Map();
    const fields = this.#latest.get(message.type) ?? [];
    if (fields.length === 0) this.#latest.set(message.type, fields);
    const outerA = this.#a;
    const outerB = this.#b;
    // The lanes hold the message's own hash until it is complete.
    this.#a = START_A | 0;
    this.#b = START_B | 0;
    this.#fold(OBJECT);
    let isShared = true;
    let index = 0;
    for (const key in message) {
      const value = (message as Record<string, unknown>)[key]; // own key
      const field = fields[index];
      if (isShared && field !== undefined && field.key === key && field.value === value) {
        this.#a = field.a;
        this.#b = field.b;
      } else {
        isShared = false;
        this.text(key);
        this.value(value);
        if (field === undefined) fields.push({ key, value, a: this.#a, b: this.#b });
        else {
          field.key = key;
          field.value = value;
          field.a = this.#a;
          field.b = this.#b;
        }
      }
      index += 1;
    }
    if (fields.length > index) fields.length = index;
    this.#message = message;
    this.#messageA = this.#a;
    this.#messageB = this.#b;
    this.#a = outerA;
    this.#b = outerB;
  }

  #object(value: object): void {
    this.#fold(OBJECT);
    for (const key in value) {
      this.text(key);
      this.value((value as Record<string, unknown>)[key]); // own key
    }
  }

  #iterable(value: Iterable<unknown>): void {
    this.#fold(LIST);
    let length = 0;
    for (const item of value) {
      this.value(item);
      length++;
    }
    this.#fold(length);
  }

  #fold(bits: number): void {
    const a = Math.imul(this.#a ^ bits, MULTIPLY_A);
    this.#a = a ^ (a >>> 15);
    this.#b = Math.imul(this.#b ^ (bits + a), MULTIPLY_B) ^ (this.#b >>> 13);
  }

  copy(): Fingerprint {
    return new Fingerprint(this.#a, this.#b);
  }

  /** 16 hexadecimal digits. */
  toString(): string {
    return hexadecimal(this.#a) + hexadecimal(this.#b);
  }
}

const hexadecimal = (bits: number): string => (bits >>> 0).toString(16).padStart(8, '0');

/** Returns the structural hash of plain data as 16 hexadecimal digits. */
export const hashOf = (value: unknown): string => {
  const fingerprint = new Fingerprint();
  fingerprint.value(value);
  return fingerprint.toString();
};

/** Returns the first eight digits of a text's hash. */
export const shortHash = (text: string): string => hashOf(text).slice(0, 8);

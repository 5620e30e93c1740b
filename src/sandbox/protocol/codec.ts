/*
 * The only thing that enters or leaves the sandbox: JSON, with tags for whatever else a run can tell apart.
 * Both sides use it. Two references to one object stay identical, because a step can change it through either.
 */
import { formatInteger } from '../../kit/presentation/words.ts';
import { SharedList } from '../../sim/data/shared-list.ts';
import { SharedMap } from '../../sim/data/shared-map.ts';

const TAG = '\u0001';

/** Bounds on decoded data, in which a shared object counts every time. Longer strings count as several values. */
const MAX_DEPTH = 64;
const MAX_VALUES = 300_000;
const CHARACTERS_PER_VALUE = 8;

const TOO_MANY_VALUES = `It is too large for the page, whose limit is ${formatInteger(MAX_VALUES)} values.`;
const TOO_DEEP = `It is nested too deeply for the page, whose limit is ${MAX_DEPTH} levels.`;

/** An object that the other side builds from `content`, in a way that `name` selects. */
export class Recipe {
  readonly name: string;
  readonly content: readonly unknown[];

  constructor(name: string, content: readonly unknown[]) {
    this.name = name;
    this.content = content;
  }
}

/** How to encode what is not data, and what the other side has already. */
export interface Encoding {
  /** Returns the data that stands for a function. */
  readonly outline?: (given: (...args: never[]) => unknown) => unknown;
  /** Returns the object to encode in an object's place. */
  readonly replace?: (value: object) => object;
  /** Returns the ID under which the other side keeps an object. */
  readonly idOf?: (value: object) => number | undefined;
}

/** A decoded object, with its number of values and of levels. */
export interface DecodedWithSize {
  readonly value: object;
  readonly size: number;
  readonly height: number;
}

/** The page's objects, to which a reply may refer and add. */
export interface KeptObjects {
  find(id: unknown): DecodedWithSize | undefined;
  build(name: unknown, content: unknown): DecodedWithSize;
  add(decoded: DecodedWithSize): void;
}

/** How to decode what is not data. */
export interface Decoding {
  /** Returns the function that an outline stands for. */
  readonly revive?: (outline: never) => unknown;
  /** Returns the object with an ID. */
  readonly objectOf?: (id: number) => object;
  /** Collects the objects that have several references. */
  readonly aliased?: WeakSet<object>;
}

const refuseFunction = (): never => {
  throw new Error('A state, a message or a result cannot contain a function.');
};

const COLLECTIONS = Object.entries({ Map, Set, SharedMap, SharedList });

const isPlainText = (value: unknown): boolean => typeof value === 'string' && value !== TAG;

const packPrimitive = (value: unknown): unknown => {
  if (typeof value === 'string') return value === TAG ? [TAG, 'tag'] : value;
  if (typeof value === 'number')
    return Number.isFinite(value) ? value : [TAG, 'number', `${value}`];
  if (typeof value === 'bigint') return [TAG, 'bigint', `${value}`];
  if (typeof value === 'symbol') throw new Error('A state or message cannot contain a symbol.');
  return value === undefined ? [TAG, 'undefined'] : value;
};

/** Turns data into what `JSON.stringify` can write. It numbers the objects in the order in which a decoder completes them. */
export class Packer {
  /** The number of each object so far, or null for one that is not complete. */
  readonly numbers = new Map<object, number | null>();
  readonly #encoding: Encoding;
  #count = 0;

  constructor(encoding: Encoding) {
    this.#encoding = encoding;
  }

  pack(value: unknown): unknown {
    const { idOf, outline, replace } = this.#encoding;
    if (typeof value === 'function')
      return [TAG, 'function', this.pack((outline ?? refuseFunction)(value as never))];
    if (typeof value !== 'object' || value === null) return packPrimitive(value);
    const id = idOf?.(value);
    if (id !== undefined) return [TAG, 'kept', id];
    const known = this.numbers.get(value);
    if (known === null) throw new Error('A state or message cannot contain itself.');
    if (known !== undefined) return [TAG, 'same', known];
    this.numbers.set(value, null);
    const packed = this.packUnshared(replace ? replace(value) : value);
    this.numbers.set(value, this.#count - 1);
    return packed;
  }

  /** Packs an object to which there is no second reference, now or later. */
  packUnshared(value: object): unknown {
    const packed = this.#packObject(value);
    this.#count += 1;
    return packed;
  }

  #packObject(value: object): unknown {
    if (Array.isArray(value))
      return value.every(isPlainText) && !value.includes(undefined)
        ? value
        : Array.from(value, this.pack, this);
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null)
      return this.#packRecord(value as never);
    if (value instanceof Recipe) return [TAG, value.name, this.packUnshared(value.content)];
    for (const [name, type] of COLLECTIONS)
      if (value instanceof (type as never))
        return [TAG, name, this.packUnshared([...(value as [])])];
    throw new Error(
      `In the page, a state or message cannot contain an instance of the class ${value.constructor.name}. Use objects, arrays, Map and Set, or use the command: quorate serve --protocol FILE.`,
    );
  }

  /** Most records hold only texts and numbers, and need no copy. */
  #packRecord(value: Record<string, unknown>): unknown {
    let packed = value;
    const keys = Object.keys(value);
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index] as string; // in range
      const child = value[key];
      // In the sandbox, a call costs more than this test.
      if (typeof child === 'string' ? child !== TAG : Number.isFinite(child)) continue;
      if (child === null || typeof child === 'boolean') continue;
      if (packed === value) packed = { ...value };
      packed[key] = this.pack(child);
    }
    return packed;
  }
}

/** Encodes data. */
export const encode = (data: unknown, encoding: Encoding = {}): string =>
  JSON.stringify(new Packer(encoding).pack(data));

/** Throws the error for a reply that the kit would not have given. */
export const malformed = (): never => {
  throw new Error('The code returned malformed data.');
};

/** The characters with which a text could steer the terminal of a command that prints it, or be shown backwards. */
const CONTROL = new RegExp(`[${String.fromCharCode(7, 8, 27)}\\u007f-\\u009f\\u202d\\u202e]`);

const sizeOfText = (text: string): number => {
  const code = CONTROL.exec(text)?.[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  if (code) throw new Error(`In the page, a text cannot contain control codes, such as U+${code}.`);
  return sizeOfPrimitive(text);
};

/** Returns the number of values that a primitive counts as. */
export const sizeOfPrimitive = (value: unknown): number =>
  typeof value === 'string' ? 1 + value.length / CHARACTERS_PER_VALUE : 1;

/** Throws if data exceeds the bounds. */
export const requireBounded = (size: number, depth: number): void => {
  if (size > MAX_VALUES) throw new Error(TOO_MANY_VALUES);
  if (depth > MAX_DEPTH) throw new Error(TOO_DEEP);
};

const unpackPrimitive = (name: unknown, content: unknown): unknown => {
  if (name === 'tag') return TAG;
  if (name === 'undefined') return undefined;
  if (typeof content !== 'string' || content.length > 1_000) return malformed();
  if (name === 'bigint') return BigInt(content);
  return name === 'number' ? Number(content) : malformed();
};

const BUILDERS = new Map<unknown, (content: never) => unknown>([
  ['Map', (entries) => new Map(entries)],
  ['Set', (items) => new Set(items)],
  ['SharedMap', (entries) => SharedMap.from(entries)],
  ['SharedList', (items) => SharedList.from(items)],
]);

/**
 * Decodes a text from the sandbox. Any other text gives data too, or an Error: the result has no cycles, and its depth
 * and size are bounded.
 */
export const decode = (
  text: string,
  {
    kept,
    revive = refuseFunction,
  }: Pick<Decoding, 'revive'> & { readonly kept?: KeptObjects } = {},
): unknown => {
  const completed: DecodedWithSize[] = [];
  let size = 0;
  let deepest = 0;
  const count = (values: number, depth: number): void => {
    size += values;
    if (depth > deepest) deepest = depth;
    requireBounded(size, depth);
  };
  const complete = (decoded: DecodedWithSize): object => {
    completed.push(decoded);
    kept?.add(decoded);
    return decoded.value;
  };
  const unpackObject = (value: Record<string, unknown>, depth: number): unknown => {
    if (value[0] === TAG && Array.isArray(value)) {
      const [, name, content] = value;
      return (BUILDERS.get(name) ?? malformed)(unpack(content, depth) as never);
    }
    // The parser's objects are fresh, so they can change in place.
    for (const key of Object.keys(value)) {
      if (!Array.isArray(value)) count(sizeOfText(key), depth);
      value[key] = unpack(value[key], depth + 1);
    }
    return value;
  };
  const unpackTag = ([, name, content]: readonly unknown[], depth: number): unknown => {
    if (name === 'function') return revive(unpack(content, depth + 1) as never);
    if (name === 'same' || name === 'kept') {
      const known = name === 'kept' ? kept?.find(content) : completed[Number(content)];
      const { height, size: values, value } = known ?? malformed();
      count(values, depth + height);
      return value;
    }
    if (!Array.isArray(content)) return unpackPrimitive(name, content);
    const sizeBefore = size;
    const built = kept?.build(name, unpack(content, depth)) ?? malformed();
    count(built.size - (size - sizeBefore), depth + built.height);
    return complete(built);
  };
  const unpack = (value: unknown, depth: number): unknown => {
    count(typeof value === 'string' ? sizeOfText(value) : 1, depth);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value) && value[0] === TAG && !BUILDERS.has(value[1]))
      return unpackTag(value, depth);
    const [sizeBefore, deepestBefore] = [size, deepest];
    deepest = depth;
    const result = unpackObject(value as Record<string, unknown>, depth) as object;
    complete({ value: result, size: size - sizeBefore, height: deepest - depth });
    if (deepestBefore > deepest) deepest = deepestBefore;
    return result;
  };
  return unpack(JSON.parse(text), 0);
};

/** The state of `decodeTrusted`. Closures would form a cycle, which the sandbox frees only later. */
class Unpacker {
  readonly #completed: unknown[] = [];
  readonly #decoding: Decoding;

  constructor(decoding: Decoding) {
    this.#decoding = decoding;
  }

  unpack(value: Record<string, unknown>): unknown {
    if (value[0] === TAG && Array.isArray(value))
      return this.#unpackTag(value[1], value[2] as never);
    for (const key in value) {
      const child = value[key];
      if (typeof child === 'object' && child !== null) value[key] = this.unpack(child as never);
    }
    this.#completed.push(value);
    return value;
  }

  #unpackTag(name: unknown, content: never): unknown {
    const { aliased, objectOf = malformed, revive = refuseFunction } = this.#decoding;
    if (name === 'kept') return objectOf(content);
    if (name === 'function') return revive(this.unpack(content) as never);
    if (name === 'same') {
      const same = this.#completed[content] as object;
      aliased?.add(same);
      return same;
    }
    const build = BUILDERS.get(name);
    if (build === undefined) return unpackPrimitive(name, content);
    const built = build(this.unpack(content) as never);
    this.#completed.push(built);
    return built;
  }
}

/** Decodes a text from the page. It checks nothing and visits only objects, which is several times faster in the sandbox. */
export const decodeTrusted = (text: string, decoding: Decoding = {}): unknown =>
  text.includes('\\u0001') ? new Unpacker(decoding).unpack(JSON.parse(text)) : JSON.parse(text);

/*
 * Copying a collection of 1,000 items costs the sandbox more than a whole step. An overlay stands for a collection as a
 * frozen base and a few changes. It answers reads and writes of single items from those. For anything else it fills a
 * real copy once, and then forwards to that.
 */
import { isObject } from '../../../sim/data/type-guards.ts';
import { freezeShallow } from '../../../sim/machine/frozen.ts';

/** The value of a key that a collection does not have. */
export const ABSENT = Symbol('absent');

/** The new value of each key, or `ABSENT`. An array's keys are its indexes as text, and a set's values are its keys. */
export type Changes = ReadonlyMap<unknown, unknown>;

type Slots = Record<PropertyKey, unknown>;

/** A version that is read this often is filled, because a real collection is read several times faster. */
const MAX_SLOW_READS = 64;

const readBase = (base: object, key: unknown): unknown => {
  if (base instanceof Set) return base.has(key) ? key : ABSENT;
  if (base instanceof Map) return base.has(key) ? base.get(key) : ABSENT;
  return Object.hasOwn(base, key as string) ? (base as Slots)[key as string] : ABSENT;
};

const applyChanges = (copy: object, changes: Changes): void =>
  changes.forEach((value, key) => {
    if (copy instanceof Set) value === ABSENT ? copy.delete(key) : copy.add(key);
    else if (copy instanceof Map) value === ABSENT ? copy.delete(key) : copy.set(key, value);
    else if (value === ABSENT) delete (copy as Slots)[key as string];
    else (copy as Slots)[key as string] = value;
  });

/** An array, a plain object, a `Map` or a `Set`, as a draft or as a frozen version. */
export class Overlay {
  /** What the author's code holds. */
  readonly facade: object;
  /** The real collection. It is complete only once it `isFilled`. */
  copy: object;
  isFilled = false;
  readonly base: object;
  /** The changes of earlier steps. */
  readonly earlier: Changes;
  /** A draft's own changes, and the drafts of the items that it has read. */
  readonly changes = new Map<unknown, unknown>();
  /** The number of items. A plain object does not need it. */
  size: number;
  /** Returns the draft of an item. Null for a frozen version, and after the step. */
  #draft: ((item: unknown) => unknown) | null;
  readonly #traps: ProxyHandler<object> | null = null;
  #slowReads = 0;

  constructor(
    base: object,
    earlier: Changes,
    size: number,
    draft: ((item: unknown) => unknown) | null,
  ) {
    this.base = base;
    this.earlier = earlier;
    this.size = size;
    this.#draft = draft;
    this.copy = Array.isArray(base) ? [] : {};
    if (base instanceof Set) this.facade = new SetFacade(this);
    else if (base instanceof Map) this.facade = new MapFacade(this);
    else {
      this.#traps = new Traps(this);
      this.facade = new Proxy(this.copy, this.#traps);
    }
  }

  /** Returns a key's value before the draft's own changes. */
  readEarlier(key: unknown): unknown {
    return this.earlier.has(key) ? this.earlier.get(key) : readBase(this.base, key);
  }

  /** Returns whether `has`, `read` and `remove` can take a key. The objects among the keys of a draft are drafts too. */
  canRead(key: unknown): boolean {
    if (this.#draft === null && ++this.#slowReads > MAX_SLOW_READS) this.fill();
    return !this.isFilled && !isObject(key);
  }

  has(key: unknown): boolean {
    return this.#peek(key) !== ABSENT;
  }

  read(key: unknown): unknown {
    const item = this.#peek(key);
    const draft = this.draftOf(item);
    if (draft !== item) this.changes.set(key, draft);
    return draft;
  }

  draftOf(item: unknown): unknown {
    return this.#draft !== null && isObject(item) ? this.#draft(item) : item;
  }

  /** Sets a key's value, or removes it. Returns false if that needs the real collection. */
  write(key: unknown, value: unknown): boolean {
    if (this.#draft === null || this.isFilled || isObject(key) || typeof key === 'function')
      return false;
    const had = this.has(key);
    // A key that returns moves to the end, which the changes cannot express.
    if (!had && (this.changes.has(key) || this.earlier.has(key))) return false;
    if (had || value !== ABSENT) this.changes.set(key, value);
    this.size += Number(value !== ABSENT) - Number(had);
    return true;
  }

  /** Returns the real collection. */
  fill(): object {
    if (this.isFilled) return this.copy;
    this.isFilled = true;
    const { base } = this;
    if (base instanceof Set) this.copy = new Set(base);
    else if (base instanceof Map) this.copy = new Map(base);
    else if (Array.isArray(base)) (this.copy as unknown[]).push(...base);
    else Object.assign(this.copy, base);
    applyChanges(this.copy, this.earlier);
    applyChanges(this.copy, this.changes);
    if (this.#draft === null) this.close();
    else this.#draftItems();
    return this.copy;
  }

  /** Makes every later write throw. */
  close(): void {
    this.#draft = null;
    if (!this.isFilled) return;
    freezeShallow(this.copy);
    // A proxy without traps forwards everything.
    if (this.#traps !== null) Object.setPrototypeOf(this.#traps, null);
  }

  #peek(key: unknown): unknown {
    return this.changes.has(key) ? this.changes.get(key) : this.readEarlier(key);
  }

  /** The methods of a real `Map` or `Set` return its items as they are. */
  #draftItems(): void {
    const { copy } = this;
    const draft = (item: unknown): unknown => this.draftOf(item);
    if (copy instanceof Set) this.copy = new Set([...copy].map(draft));
    if (copy instanceof Map)
      this.copy = new Map([...copy].map(([key, value]) => [draft(key), draft(value)]));
  }
}

/** The traps of an array or a plain object. */
class Traps implements ProxyHandler<object> {
  readonly #overlay: Overlay;
  readonly #isArray: boolean;

  constructor(overlay: Overlay) {
    this.#overlay = overlay;
    this.#isArray = Array.isArray(overlay.base);
  }

  get(copy: object, key: PropertyKey): unknown {
    const overlay = this.#overlay;
    if (!overlay.canRead(key)) {
      const item = (copy as Slots)[key];
      const draft = overlay.draftOf(item);
      return draft !== item && Reflect.set(copy, key, draft) ? draft : item;
    }
    if (this.#isArray && key === 'length') return overlay.size;
    const item = overlay.read(key);
    // The empty copy has the right prototype.
    return item === ABSENT ? (copy as Slots)[key] : item;
  }

  has(copy: object, key: PropertyKey): boolean {
    return (this.#overlay.canRead(key) && this.#overlay.has(key)) || key in copy;
  }

  set(_: object, key: PropertyKey, value: unknown): boolean {
    const overlay = this.#overlay;
    // `push` ends by setting the length that the array has by then.
    if (this.#isArray && key === 'length' && !overlay.isFilled && value === overlay.size)
      return true;
    return (
      (this.#isOrdinary(key) && overlay.write(key, value)) ||
      Reflect.set(overlay.fill(), key, value)
    );
  }

  deleteProperty(_: object, key: PropertyKey): boolean {
    return (
      (!this.#isArray && this.#isOrdinary(key) && this.#overlay.write(key, ABSENT)) ||
      Reflect.deleteProperty(this.#overlay.fill(), key)
    );
  }

  getOwnPropertyDescriptor(_: object, key: PropertyKey): PropertyDescriptor | undefined {
    const overlay = this.#overlay;
    if (key === 'length' || !overlay.canRead(key))
      return Reflect.getOwnPropertyDescriptor(overlay.fill(), key);
    const value = overlay.read(key);
    return value === ABSENT
      ? undefined
      : { value, writable: true, enumerable: true, configurable: true };
  }

  ownKeys(): (string | symbol)[] {
    return Reflect.ownKeys(this.#overlay.fill());
  }

  defineProperty(_: object, key: PropertyKey, descriptor: PropertyDescriptor): boolean {
    return Reflect.defineProperty(this.#overlay.fill(), key, descriptor);
  }

  isExtensible(): boolean {
    return Reflect.isExtensible(this.#overlay.fill());
  }

  preventExtensions(): boolean {
    return Reflect.preventExtensions(this.#overlay.fill());
  }

  /** Returns whether a write under a key changes one item, and leaves no gap in an array. */
  #isOrdinary(key: PropertyKey): boolean {
    if (typeof key !== 'string') return false;
    if (!this.#isArray) return key !== '__proto__';
    const index = Number(key) >>> 0;
    return index <= this.#overlay.size && `${index}` === key;
  }
}

type AnyMap = Map<unknown, unknown>;

/** What a `Map` and a `Set` have in common. It is neither, because built-in functions would read the empty original. */
const defineFacade = (type: SetConstructor | MapConstructor) => {
  class Facade {
    readonly #overlay: Overlay;

    constructor(overlay: Overlay) {
      this.#overlay = overlay;
    }

    static {
      const methods: Record<PropertyKey, (overlay: Overlay, ...args: never[]) => unknown> = {
        has: (overlay, key) =>
          overlay.canRead(key) ? overlay.has(key) : (overlay.fill() as AnyMap).has(key),
        get(overlay, key) {
          const item = overlay.canRead(key)
            ? overlay.read(key)
            : (overlay.fill() as AnyMap).get(key);
          return item === ABSENT ? undefined : item;
        },
        add: (overlay, key) =>
          overlay.write(key, key) ? overlay.copy : (overlay.fill() as Set<unknown>).add(key),
        set: (overlay, key, value) =>
          overlay.write(key, value) ? overlay.copy : (overlay.fill() as AnyMap).set(key, value),
        delete(overlay, key) {
          const { size } = overlay;
          if (overlay.write(key, ABSENT)) return overlay.size < size;
          return (overlay.fill() as AnyMap).delete(key);
        },
        forEach: (overlay, visit: (...args: unknown[]) => void, self) =>
          (overlay.fill() as AnyMap).forEach((value, key) => {
            visit.call(self, value, key, overlay.facade);
          }),
      };
      Object.setPrototypeOf(Facade.prototype, type.prototype);
      for (const name of Reflect.ownKeys(type.prototype)) {
        if (typeof Object.getOwnPropertyDescriptor(type.prototype, name)?.value !== 'function')
          continue;
        const method = Object.hasOwn(methods, name) ? methods[name] : undefined;
        const value = function (this: Facade, ...args: never[]): unknown {
          const overlay = this.#overlay;
          const result = method
            ? method(overlay, ...args)
            : (overlay.fill() as Record<PropertyKey, (...args: never[]) => unknown>)[name]?.(
                ...args,
              );
          return result === overlay.copy ? this : result;
        };
        Object.defineProperty(Facade.prototype, name, {
          value: name === 'constructor' ? type : value,
        });
      }
    }

    get size(): number {
      const overlay = this.#overlay;
      return overlay.isFilled ? (overlay.copy as AnyMap).size : overlay.size;
    }
  }
  return Facade;
};

const SetFacade = defineFacade(Set);
const MapFacade = defineFacade(Map);

import { isObject } from '../../sim/data/type-guards.ts';
import { deepFreeze, freezeShallow } from '../../sim/machine/frozen.ts';
import { InvariantError, invariant } from '../../sim/scenario/errors.ts';
import { childrenOf, isSameList } from './values.ts';

/** Classes such as `SharedList` declare `static readonly immutable = true` and are never copied. */
export const isImmutableClass = ({ constructor: type }: object): boolean =>
  typeof type === 'function' && 'immutable' in type;

const CONSTANT = Symbol('constant');

/** Marks an object outside a user's functions, just before it is frozen. A state gets a copy of it, and never shares it. */
export const markConstant = (value: object): void =>
  void Reflect.defineProperty(value, CONSTANT, { value: true });

/** Returns whether an object may be part of an earlier state. */
const isSnapshot = (value: object): boolean => Object.isFrozen(value) && !(CONSTANT in value);

/** An array or object by its indexes or names. */
type Slots = Record<string | number, unknown>;

const isCollection = (value: object): value is Map<unknown, unknown> | Set<unknown> =>
  value instanceof Map || value instanceof Set;

/** Copies an array, an object or an instance of a plain class. */
const shallowCopy = (value: object): object => {
  if (Array.isArray(value)) return [...value];
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === Object.prototype) return { ...value };
  if (Object.prototype.toString.call(value) === '[object Date]')
    throw new InvariantError(
      'A Date cannot be saved in a state or message. Save a number of milliseconds, such as Date.now().',
    );
  if (prototype !== null && /\[native code\]|this\.#/.test(String(prototype.constructor))) {
    throw new InvariantError(
      `An instance of ${prototype.constructor.name} has hidden contents, so it cannot be saved in a state or message. Use objects, arrays, Map and Set.`,
    );
  }
  return Object.setPrototypeOf({ ...value }, prototype);
};

const isPrimitive = (value: unknown): boolean => !isObject(value) && typeof value !== 'function';

/** Returns a shallow copy with every child passed through `convert`, except those in the same slot of `skipped`. */
const mapChildren = (
  value: object,
  convert: (child: unknown) => unknown,
  skipped?: object,
): object => {
  if (value instanceof Set) return new Set([...value].map(convert));
  if (value instanceof Map)
    return new Map([...value].map(([key, child]) => [convert(key), convert(child)]));
  const copy = shallowCopy(value) as Slots;
  const convertSlot = (key: string | number): void => {
    const child = copy[key];
    if (child !== (skipped as Slots | undefined)?.[key] && !isPrimitive(child))
      copy[key] = convert(child);
  };
  if (Array.isArray(copy)) for (let index = 0; index < copy.length; index++) convertSlot(index);
  else for (const key of Object.keys(copy)) convertSlot(key);
  return copy;
};

const hasSameChildren = (one: object, other: object): boolean =>
  Array.isArray(one) && Array.isArray(other)
    ? isSameList(one, other)
    : isSameList(childrenOf(one), childrenOf(other));

/** Returns a mutable deep copy, as a network would deliver it. */
export const deepCopy = <Value>(value: Value): Value =>
  isObject(value) && !isImmutableClass(value) ? (mapChildren(value, deepCopy) as Value) : value;

/**
 * Copy-on-write drafts for one step. Unlike Immer's, they keep two references to one object identical,
 * can be snapshotted at each send and disk write, and stay readable for lazily formatted notes.
 *
 * A snapshot skips what the handler has not read, so a long log costs little. An unread part can change
 * only through a second reference to it; once one may be involved, the step's snapshots search everything.
 */
export class Drafts {
  /** The draft of each frozen object that has been read. */
  readonly #drafts = new Map<object, object>();
  /** The mutable copy behind each draft, and the object that it was made from. */
  readonly #sources = new Map<object, { readonly copy: object; readonly original: object }>();
  /** The last frozen version of each draft or new object. */
  readonly #versions = new Map<object, object>();
  readonly #aliased: WeakSet<object>;
  #searchesAll: boolean;

  /** `aliased` collects, across steps, the frozen objects that a snapshot has reached twice. */
  constructor(aliased: WeakSet<object>, { searchesAll = false } = {}) {
    this.#aliased = aliased;
    this.#searchesAll = searchesAll;
  }

  /** Returns a mutable stand-in for a frozen value. Nested values are copied when first read. */
  readonly draft = <Value>(value: Value): Value => {
    if (!isObject(value)) return value;
    const known = this.#drafts.get(value);
    if (known !== undefined) return known as Value;
    if (!isSnapshot(value) || isImmutableClass(value)) return value;
    if (this.#aliased.has(value)) this.#searchesAll = true;
    // The methods of Map and Set do not work through a proxy.
    const copy = isCollection(value) ? mapChildren(value, this.draft) : shallowCopy(value);
    const draft = isCollection(value) ? copy : new Proxy(copy, { get: this.#draftChild });
    this.#drafts.set(value, draft).set(draft, draft);
    this.#sources.set(draft, { copy, original: value });
    return draft as Value;
  };

  readonly #draftChild = (copy: object, key: PropertyKey, receiver: object): unknown => {
    const child: unknown = Reflect.get(copy, key, receiver);
    const draft = this.draft(child);
    return draft !== child && Reflect.set(copy, key, draft) ? draft : child;
  };

  /** Returns a frozen copy of the value as it is now. Unchanged parts keep their identity. */
  snapshot<Value>(value: Value): Value {
    const searchedAll = this.#searchesAll;
    const frozen = this.#snapshot(value, new Map());
    return searchedAll === this.#searchesAll ? frozen : this.#snapshot(value, new Map());
  }

  #snapshot<Value>(value: Value, visited: Map<object, object | null>): Value {
    if (typeof value === 'function') {
      throw new InvariantError(
        'A function cannot be saved in a state or message. Store the data that it needs instead.',
      );
    }
    if (!isObject(value)) return value;
    if (isImmutableClass(value)) return deepFreeze(value);
    const current = this.#drafts.get(value) ?? value;
    const earlier = visited.get(current);
    invariant(
      earlier !== null,
      'A state or message cannot contain a cycle. Refer to the other object by an ID.',
    );
    if (earlier !== undefined) {
      this.#aliased.add(earlier);
      return earlier as Value;
    }
    visited.set(current, null);
    const frozen = this.#freeze(current, (child) => this.#snapshot(child, visited));
    visited.set(current, frozen);
    return frozen as Value;
  }

  #freeze(value: object, snapshot: (child: unknown) => unknown): object {
    const source = this.#sources.get(value);
    const isUndrafted = source === undefined && isSnapshot(value);
    // It was obtained without a draft, as from `readonlyState`, so it may be elsewhere in the state too.
    if (isUndrafted) this.#searchesAll = true;
    const unread = this.#searchesAll ? undefined : source?.original;
    const copy = mapChildren(source?.copy ?? value, snapshot, unread);
    const last = this.#versions.get(value) ?? (isUndrafted ? value : source?.original);
    if (last !== undefined && hasSameChildren(last, copy)) return last;
    freezeShallow(copy);
    this.#versions.set(value, copy);
    return copy;
  }

  /** Freezes the drafts, so that a write after the step throws instead of being lost. */
  close(): void {
    for (const { copy } of this.#sources.values()) freezeShallow(copy);
  }
}

/*
 * The objects that steps have made, which both sides keep under the same IDs. So an object crosses the wall once, and
 * stays identical to itself, as in the command. The page decides what the sandbox keeps, and defines again what it has forgotten.
 */
import { childrenOf } from '../../kit/node/values.ts';
import { SharedList } from '../../sim/data/shared-list.ts';
import { SharedMap } from '../../sim/data/shared-map.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import { CodeError } from '../errors.ts';
import { applyChanges } from './apply-changes.ts';
import {
  type DecodedWithSize,
  decode,
  encode,
  type KeptObjects,
  malformed,
  requireBounded,
  sizeOfPrimitive,
} from './codec.ts';
import { STATE_TOO_LARGE } from './limit-errors.ts';
import { type CollectionChange, FORGET } from './wire.ts';

/** The sandbox forgets everything when it may hold this many items. Three characters of a text count as one. */
const MAX_KEPT_ITEMS = 400_000;
const CHARACTERS_PER_ITEM = 3;

interface Entry extends DecodedWithSize {
  /** Negative for a constant of the code, which the sandbox never forgets. */
  readonly id: number;
  /** Whether a step has reached it through several references. */
  isAliased: boolean;
  /** Whether it is a shared collection or inside one. Delivery copies all other data, so only these can be told from an equal object. */
  isShared: boolean;
}

const isSharedCollection = (value: object): boolean =>
  value instanceof SharedList || value instanceof SharedMap;

/** The page's side of the kept objects. */
export class ObjectTable implements KeptObjects {
  /** How many shared collections the steps have made. */
  sharedCount = 0;
  /** How many items the page has copied to apply changes. */
  copiedItems = 0;
  readonly #entries = new WeakMap<object, Entry>();
  readonly #inSandbox = new Map<unknown, Entry>();
  readonly #constants = new Map<number, Entry>();
  #keptItems = 0;
  #nextId = 0;

  /** Returns an object's ID, if it has one. */
  idOf(value: object): number | undefined {
    return this.#entries.get(value)?.id;
  }

  /** Returns the ID of the next state. Those after it go to the objects in that step's reply. */
  reserveId(): number {
    return this.#nextId++;
  }

  /** Encodes data so that the text is equal if no step can tell the data apart. `shared` collects the objects that it refers to. */
  keyOf(data: object, shared?: object[]): string {
    const idOf = (value: object): number | undefined => {
      const entry = this.#entries.get(value);
      if (!entry?.isShared) return undefined;
      shared?.push(value);
      return entry.id;
    };
    return encode(data, this.sharedCount === 0 ? {} : { idOf });
  }

  /** Returns whether some data has a shared collection in it. */
  holdsShared(data: object): boolean {
    const shared: object[] = [];
    if (this.sharedCount > 0) this.keyOf(data, shared);
    return shared.length > 0;
  }

  /** Gives an ID to an object of the page that will not change. */
  adopt<Value extends object>(value: Value): Value {
    if (this.#entries.has(value)) return value;
    const { height, size } = this.#measure(childrenOf(value));
    this.#register({ value, size, height }, this.reserveId());
    return value;
  }

  /** Makes the next request start with an empty table. */
  forget(): void {
    this.#keptItems = Number.POSITIVE_INFINITY;
  }

  /** Returns the lines that give the sandbox those objects of a request that it lacks. */
  define(needed: readonly object[]): string {
    const lines: string[] = [];
    if (this.#keptItems > MAX_KEPT_ITEMS) {
      lines.push(`${FORGET}\n`);
      this.#inSandbox.clear();
      this.#keptItems = 0;
    }
    for (const each of needed) this.#define(each, lines);
    return lines.join('');
  }

  /** Decodes the reply to a step, and keeps its objects. */
  decode(reply: string): unknown {
    this.#keptItems += reply.length / CHARACTERS_PER_ITEM;
    return decode(reply, { kept: this });
  }

  /** Gives up a reply that cannot be used. The sandbox has kept its objects, which are fewer than its characters, so their IDs are taken. */
  discard(reply: string): void {
    this.#nextId += reply.length;
    this.forget();
  }

  /** Notes the objects that a step has reached twice, which the sandbox must be told again with their definitions. */
  markAliased(ids: readonly number[]): void {
    for (const id of ids) {
      const entry = this.#inSandbox.get(id);
      if (entry !== undefined) entry.isAliased = true;
    }
  }

  /**
   * Returns the state that the sandbox keeps under an ID, given its changed fields.
   * @throws CodeError if it is too large
   */
  reviseState(before: object | null, fields: object, id: number): DecodedWithSize {
    const original = (before && this.#entries.get(before)) ?? { value: {}, size: 1, height: 0 };
    const state = this.#revise(original, Object.entries(fields));
    try {
      requireBounded(state.size, state.height);
    } catch {
      throw new CodeError(STATE_TOO_LARGE);
    }
    this.#inSandbox.set(id, this.#register(state, id));
    return state;
  }

  find(id: unknown): DecodedWithSize | undefined {
    return this.#inSandbox.get(id) ?? this.#constants.get(id as number);
  }

  build(name: unknown, content: unknown): DecodedWithSize {
    const [first, second] = content as readonly unknown[];
    if (name === 'constant') return this.#constantOf(first, second);
    const original = isObject(first) ? this.#entries.get(first) : undefined;
    const isValid = name === 'revision' && Array.isArray(second) && second.every(Array.isArray);
    return original && isValid ? this.#revise(original, second as never) : malformed();
  }

  add(decoded: DecodedWithSize): void {
    const id = this.reserveId();
    this.#inSandbox.set(id, this.#entries.get(decoded.value) ?? this.#register(decoded, id));
  }

  #register(
    { height, size, value }: DecodedWithSize,
    id: number,
    items?: readonly unknown[],
  ): Entry {
    const entry = {
      value: Object.freeze(value),
      size,
      height,
      id,
      isAliased: false,
      isShared: false,
    };
    this.#entries.set(value, entry);
    if (isSharedCollection(value)) {
      this.sharedCount += 1;
      this.#markShared(value, items);
    }
    return entry;
  }

  #markShared(value: unknown, children?: readonly unknown[]): void {
    const entry = isObject(value) ? this.#entries.get(value) : undefined;
    if (entry === undefined || entry.isShared) return;
    entry.isShared = true;
    for (const child of children ?? childrenOf(entry.value)) this.#markShared(child);
  }

  /** Returns the page's one copy of a shared collection outside the code's functions. */
  #constantOf(id: unknown, copy: unknown): DecodedWithSize {
    const decoded = isObject(copy) ? this.#entries.get(copy) : undefined;
    if (typeof id !== 'number' || !(id < 0) || decoded === undefined) return malformed();
    const entry = this.#constants.get(id) ?? this.#register(decoded, id);
    this.#constants.set(id, entry);
    return entry;
  }

  #measure(values: readonly unknown[]): Omit<DecodedWithSize, 'value'> {
    let [size, height] = [0, 1];
    for (const each of values) {
      const entry = isObject(each) ? this.#entries.get(each) : undefined;
      size += entry === undefined ? sizeOfPrimitive(each) : entry.size + 1;
      if (entry !== undefined && entry.height >= height) height = entry.height + 1;
    }
    return { size, height };
  }

  #revise(original: DecodedWithSize, changes: readonly CollectionChange[]): DecodedWithSize {
    const { added, copiedItems, removed, value } = applyChanges(original.value, changes);
    this.copiedItems += copiedItems;
    this.#keptItems += copiedItems;
    const gained = this.#measure(added);
    const size = Math.max(0, original.size - this.#measure(removed).size) + gained.size;
    const revised = { value, size, height: Math.max(original.height, gained.height) };
    // A revision is the next object of its reply. Only its new items need marking.
    return isSharedCollection(value) ? this.#register(revised, this.#nextId, added) : revised;
  }

  #define(value: object, lines: string[]): number | undefined {
    const entry = this.#entries.get(value);
    if (entry === undefined || entry.id < 0 || this.#inSandbox.has(entry.id)) return entry?.id;
    const idOf = (child: object) => (child === value ? undefined : this.#define(child, lines));
    const text = encode(value, { idOf });
    lines.push(`${FORGET}${entry.id} ${Number(entry.isAliased)} ${text}\n`);
    this.#inSandbox.set(entry.id, entry);
    this.#keptItems += text.length / CHARACTERS_PER_ITEM;
    return entry.id;
  }
}

/*
 * Decodes a field of the state, or an entry of a log, only when a handler first touches it, because JSON is most of
 * the cost of a step. Every trap loads its key first, so the handler cannot tell the proxy from a plain object.
 */
import { decode, encode } from './json.ts';

/** Stands in for a member that is not decoded yet. */
export const UNREAD = Symbol();

/** A list of objects is decoded entry by entry once its JSON is this long. */
const LONG_LIST_CHARACTERS = 300;

/** The object behind a lazy proxy. */
export type Members = Record<PropertyKey, unknown>;

/** One field of one server. */
export interface Slot {
  readonly json: string;
  /** The decoded value, if it is primitive. */
  value?: unknown;
  /** The JSON of each entry, if the field is a long list. */
  entries?: string[] | undefined;
  /** The proxy that the handler got for a long list, and the array behind it. */
  list?: object;
  target?: unknown[];
}

/** Returns the traps of a proxy that calls `load` for each unread member, and `reshape` if its keys may change. */
export const lazyTraps = (
  load: (key: string) => unknown,
  reshape?: () => void,
): ProxyHandler<Members> => {
  const touch = (target: Members, key: string): void => {
    if (target[key] === UNREAD) target[key] = load(key);
  };
  return {
    get(target, key: string) {
      const value = target[key];
      if (value !== UNREAD) return value;
      target[key] = load(key);
      return target[key];
    },
    set(target, key: string, value) {
      if (target[key] === UNREAD) load(key);
      else if (!Object.hasOwn(target, key)) reshape?.();
      target[key] = value;
      return true;
    },
    getOwnPropertyDescriptor(target, key: string) {
      touch(target, key);
      return Reflect.getOwnPropertyDescriptor(target, key);
    },
    defineProperty(target, key: string, descriptor) {
      touch(target, key);
      reshape?.();
      return Reflect.defineProperty(target, key, descriptor);
    },
    deleteProperty(target, key: string) {
      touch(target, key);
      reshape?.();
      return Reflect.deleteProperty(target, key);
    },
  };
};

/** Returns a field's value for a handler. */
export const decodeSlot = (slot: Slot): unknown => {
  if (slot.value !== undefined) return slot.value;
  const { json } = slot;
  if (json.length < LONG_LIST_CHARACTERS || !json.startsWith('[{')) {
    const value = decode(json);
    if (typeof value !== 'object' || value === null) slot.value = value;
    slot.entries = undefined;
    return value;
  }
  slot.entries ??= (JSON.parse(json) as unknown[]).map((entry) => JSON.stringify(entry));
  const { entries } = slot;
  slot.target = new Array(entries.length).fill(UNREAD);
  slot.list = new Proxy<object>(
    slot.target,
    lazyTraps((index) => decode(entries[Number(index)] as string)),
  );
  return slot.list;
};

/** Encodes a field that the handler touched, and returns its slot for the next step: the same one if nothing changed. */
export const encodeSlot = (value: unknown, slot: Slot | undefined): Slot => {
  if (slot?.entries === undefined || !Array.isArray(value)) {
    if (value !== undefined && value === slot?.value) return slot;
    const json = encode(value, slot?.json);
    return json === slot?.json ? slot : { json };
  }
  const before = slot.entries;
  const items: unknown[] = value === slot.list ? (slot.target as unknown[]) : value;
  const entries = before.slice(0, items.length);
  let isSame = items.length === before.length;
  for (let index = 0; index < items.length; index++) {
    if (items[index] === UNREAD) continue;
    entries[index] = encode(items[index], before[index]) || 'null';
    isSame &&= entries[index] === before[index];
  }
  return isSame ? slot : { json: `[${entries.join(',')}]`, entries };
};

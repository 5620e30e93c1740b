/* The sandbox's side of the objects that both sides keep. The page says when to forget them, and defines them again. */
import { SharedList } from '../../../sim/data/shared-list.ts';
import { SharedMap } from '../../../sim/data/shared-map.ts';
import { deepFreeze } from '../../../sim/machine/frozen.ts';
import { decodeTrusted, Recipe } from '../codec.ts';
import { FORGET } from '../wire.ts';
import { WeakReference } from './globals.ts';
import { noteShared } from './shared-changes.ts';

const objects = new Map<number, object>();
const ids = new Map<object, number>();

/** A monitor may still hold a forgotten object, and compare it with that of a later event. */
const forgotten = new Map<number, WeakRef<object>>();

/** The shared collections outside the code's functions, and their IDs, which are negative. */
const constants = new Map<object, number>();

/** The objects that have several references. */
class AliasedObjects extends WeakSet<object> {
  /** Those that the running step has found. */
  readonly found: object[] = [];

  override add(value: object): this {
    this.found.push(value);
    return super.add(value);
  }
}

export const aliased = new AliasedObjects();

/** Returns the object that is kept under an ID. */
export const objectOf = (id: number): object =>
  (id < 0 ? [...constants.keys()][-1 - id] : objects.get(id)) as object;

/** Returns the ID under which an object is kept. */
export const idOf = (value: object): number | undefined => ids.get(value);

/** Keeps an object that the page has under an ID. */
export const keep = (value: object, id: number): void => {
  objects.set(id, value);
  ids.set(value, id);
  noteShared(value);
};

/** Makes the shared collections among a module's values stay the same objects, whatever is forgotten. */
export const keepConstants = (values: readonly unknown[]): void => {
  for (const each of values)
    if ((each instanceof SharedList || each instanceof SharedMap) && !constants.has(each))
      constants.set(each, -1 - constants.size);
};

/** Returns what to send in the place of a constant, or undefined for any other object. */
export const describeConstant = (value: object): Recipe | undefined => {
  const id = constants.get(value);
  if (id === undefined) return undefined;
  const copy =
    value instanceof SharedList ? SharedList.from(value) : SharedMap.from(value as never);
  return new Recipe('constant', [id, copy]);
};

const forget = (): void => {
  objects.forEach((value, id) => void forgotten.set(id, new WeakReference(value)));
  objects.clear();
  ids.clear();
  forgotten.forEach((reference, id) => {
    if (reference.deref() === undefined) forgotten.delete(id);
  });
};

const define = (line: string): void => {
  if (line === FORGET) {
    forget();
    return;
  }
  const space = line.indexOf(' ');
  const id = Number(line.slice(FORGET.length, space));
  const value =
    forgotten.get(id)?.deref() ??
    deepFreeze(decodeTrusted(line.slice(space + 3), { aliased, objectOf }) as object);
  if (line[space + 1] === '1') aliased.add(value);
  keep(value, id);
};

/** Takes in the definitions before a request, such as `=12 0 {"term":1}`, and returns the request itself. */
export const takeDefinitions = (text: string): string => {
  if (!text.startsWith(FORGET)) return text;
  const lines = text.split('\n');
  const request = lines.pop() ?? '';
  lines.forEach(define);
  return request;
};

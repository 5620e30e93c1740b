/* Replaces the globals that would make a run unrepeatable, and freezes the rest, so that nothing outside the state outlives a step. */
import { decode, encode, tagCollections } from './json.ts';

const forbid = (name: string, instead: string): (() => never) =>
  // An arrow function would fail with another error after `new`.
  function forbidden() {
    throw new Error(
      `${name} is not available, because the run could not be replayed. Use ${instead}.`,
    );
  };

const replaceGlobals = (console: object): void => {
  Math.random = forbid(
    'Math.random()',
    'node.random(), which returns an integer from 0 to 2^32 − 1 and not a fraction, or node.pick(items). For a random delay, give node.setTimer() a range such as [ms(150), ms(300)]',
  );
  Object.assign(globalThis, {
    console,
    structuredClone: (value: unknown) => decode(encode(value)),
    Date: Object.assign(forbid('Date', 'node.now'), { now: forbid('Date.now()', 'node.now') }),
    setTimeout: forbid('setTimeout()', 'node.setTimer()'),
    setInterval: forbid('setInterval()', 'node.setTimer()'),
    Promise: forbid('Promise', 'a timer or another handler'),
  });
  for (const name of ['WeakRef', 'FinalizationRegistry', 'eval', 'performance', 'queueMicrotask'])
    Reflect.deleteProperty(globalThis, name);
};

/** Turns an inherited property into an accessor. Once frozen, it would refuse `values['constructor'] = 1` on any object. */
const allowOverride = (owner: object, name: string): unknown => {
  const value: unknown = Reflect.get(owner, name);
  Object.defineProperty(owner, name, {
    get: () => value,
    set(own: unknown) {
      Object.defineProperty(this, name, {
        value: own,
        writable: true,
        enumerable: true,
        configurable: true,
      });
    },
  });
  return value;
};

/** Freezes everything that a set of values can reach, apart from those in `frozen`, and adds it all to the set. */
export const harden = (values: Set<unknown>, frozen: ReadonlySet<unknown>): void => {
  for (const each of values) {
    if (Object(each) !== each || frozen.has(each)) continue;
    values.add(Object.getPrototypeOf(Object.freeze(each)));
    for (const name of Reflect.ownKeys(each as object)) {
      const { get, set, value } = Object.getOwnPropertyDescriptor(each, name) as PropertyDescriptor;
      values.add(get).add(set).add(value);
    }
  }
};

/** Values whose prototypes no global leads to. */
const syntaxValues = (): readonly unknown[] => [
  function* () {},
  async () => {},
  async function* () {},
  ...[[], '', new Map(), new Set()].map((each) => each[Symbol.iterator]()),
  ''.matchAll(/a/g),
  ([].values() as { map?: (convert: unknown) => unknown }).map?.(String),
];

/** Sets up the globals, and freezes them together with the `shared` objects. Returns everything that it froze. */
export const lockBuiltIns = (console: object, shared: readonly object[]): ReadonlySet<unknown> => {
  tagCollections();
  replaceGlobals(console);
  const builtIns = new Set([
    globalThis,
    ...shared,
    ...syntaxValues(),
    ...['constructor', 'toString', 'valueOf', 'hasOwnProperty'].map((name) =>
      allowOverride(Object.prototype, name),
    ),
    ...['name', 'message'].map((name) => allowOverride(Error.prototype, name)),
  ]);
  harden(builtIns, new Set());
  return builtIns;
};

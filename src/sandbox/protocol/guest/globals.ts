/* Runs first in the sandbox. QuickJS has only the language, so this adds the names that the kit and the prelude expect. */
const lack = (name: string, instead: string) =>
  function refused(): never {
    throw new Error(
      `The page cannot run ${name}, which depends on the language of the computer. Use ${instead}, or use the command: quorate serve --protocol FILE.`,
    );
  };

const nothing = (): void => {};

// The prelude replaces most of these.
Object.assign(globalThis, {
  crypto: {},
  performance: {},
  queueMicrotask: nothing,
  setTimeout: nothing,
  setInterval: nothing,
  clearTimeout: nothing,
  clearInterval: nothing,
  console: { log: nothing },
  Intl: {
    PluralRules: class {
      select = (count: number) => (Math.abs(count) === 1 ? 'one' : 'other');
    },
  },
});

/** The author's code must not see when an object is freed. */
export const WeakReference = WeakRef;
for (const name of ['WeakRef', 'FinalizationRegistry']) Reflect.deleteProperty(globalThis, name);

/** Every language sorts these characters by their codes, so IDs such as `n1` and `c1#2` can be compared. */
const PLAIN_NAME = /^[a-z0-9#]*$/;
const refuseComparison = lack('localeCompare() on this text', '< and >');

Object.assign(String.prototype, {
  localeCompare(this: string, other: string, ...options: readonly unknown[]): number {
    if (options.length > 0 || !PLAIN_NAME.test(this + other)) return refuseComparison();
    return Number(`${this}` > other) - Number(`${this}` < other);
  },
});
Object.assign(Number.prototype, { toLocaleString: lack('toLocaleString()', 'String()') });
for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
  Reflect.set(Date.prototype, name, lack(`${name}()`, 'toISOString()'));

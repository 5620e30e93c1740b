/* Runs first in the sandbox. QuickJS has only the language, so this adds the names that the kit expects, and takes away the clock and chance. */
const refuse = (sentence: string) =>
  function refused(): never {
    throw new Error(sentence);
  };

const forbid = (name: string, instead: string) =>
  refuse(`${name} is nondeterministic, so the run could not be replayed. Use ${instead}.`);

const lack = (name: string, instead: string) =>
  refuse(
    `The page cannot run ${name}, which depends on the language of the computer. Use ${instead}, or use the command: quorate serve --protocol FILE.`,
  );

const quiet = (): void => {};

Math.random = forbid('Math.random()', 'node.random() or node.pick()');
Object.assign(globalThis, {
  crypto: {
    randomUUID: forbid('crypto.randomUUID()', 'node.id with a counter'),
    getRandomValues: forbid('crypto.getRandomValues()', 'node.random()'),
  },
  performance: { now: forbid('performance.now()', 'node.now') },
  setTimeout: forbid('setTimeout()', 'after, or node.setTimer()'),
  setInterval: forbid('setInterval()', 'after, or node.setTimer()'),
  console: Object.fromEntries(
    ['log', 'info', 'debug', 'warn', 'error', 'table', 'dir'].map((name) => [name, quiet]),
  ),
  Date: Object.assign(forbid('Date', 'node.now'), { now: forbid('Date.now()', 'node.now') }),
  Intl: {
    PluralRules: class {
      select = (count: number) => (Math.abs(count) === 1 ? 'one' : 'other');
    },
  },
});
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

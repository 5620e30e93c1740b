/* The globals of a user's code, in the command and in the sandbox alike. A clock is the server's, and chance comes from the run's seed. */
import { InvariantError } from '../../sim/scenario/errors.ts';
import { cloneData } from './clone.ts';
import { createDate } from './date.ts';

/** A server's clock in microseconds, and its 32-bit random draws. */
export interface ServerClockAndRandom {
  readonly now: number;
  readonly random: () => number;
}

/** Says what is running when the code uses a global. */
export interface Caller {
  /** Returns the server whose step is running, if any. */
  readonly server: () => ServerClockAndRandom | null;
  /** Returns whether the code that threw this error is no part of a run, as a figure is, and so may use the computer's own globals. */
  readonly isOutsideRun: (error: Error) => boolean;
  /** Returns the function that adds a line to the running step's output, if any. */
  readonly printer: () => ((...values: readonly unknown[]) => void) | null;
}

/** The names that a user's code takes from the prelude. */
export const PRELUDE_NAMES = [
  'console',
  'crypto',
  'Date',
  'Math',
  'performance',
  'Promise',
  'queueMicrotask',
  'setInterval',
  'setTimeout',
  'structuredClone',
] as const;

const TWO_TO_THE_32 = 4_294_967_296;

const QUIET_METHODS = /^(clear|countReset|groupEnd|profile|profileEnd|time|timeStamp)$/;

const TO_WAIT =
  'To wait, set a timer ("after" in a machine, or node.setTimer), or send a message and handle its reply.';

const needsServer = (name: string): string =>
  `${name} works only in a server’s step, so that the run can be replayed. Call it in an action, a guard, a delay or the initial state, as in delays: { timeout: () => 150 + Math.random() * 150 }.`;

/** Returns an object with these members, and the others of a global whose methods need it as `this`. */
const overlay = (real: object, members: object): object =>
  new Proxy(members, {
    get(_, name) {
      if (name in members) return Reflect.get(members, name);
      const value = Reflect.get(real, name);
      return typeof value === 'function' ? value.bind(real) : value;
    },
  });

const createConsole = (real: Console, { printer }: Caller): object => {
  const methodOf =
    (name: string) =>
    (...values: readonly unknown[]): void => {
      const print = printer();
      if (print === null) Reflect.get(real, name)?.apply(real, values);
      else if (name === 'assert') {
        if (!values[0]) print('Assertion failed:', ...values.slice(1));
      } else if (!QUIET_METHODS.test(name)) print(...values);
    };
  const names =
    `assert clear count countReset debug dir dirxml error group groupCollapsed groupEnd info log
    profile profileEnd table time timeEnd timeLog timeStamp trace warn`.split(/\s+/);
  return Object.fromEntries(names.map((name) => [name, methodOf(name)]));
};

/** Returns the globals of a user's code. */
export const createPrelude = (caller: Caller): Record<(typeof PRELUDE_NAMES)[number], object> => {
  // The sandbox replaces its globals with the result.
  const real = { crypto, performance };
  const requireOutsideRun = (problem: string): void => {
    const error = new InvariantError(problem);
    if (!caller.isOutsideRun(error)) throw error;
  };
  /** Returns a function that asks the running server, and outside a run the computer. */
  const virtual =
    <Args extends unknown[], Result>(
      name: string,
      inStep: (server: ServerClockAndRandom, ...args: Args) => Result,
      outside: (...args: Args) => Result,
    ) =>
    (...args: Args): Result => {
      const server = caller.server();
      if (server !== null) return inStep(server, ...args);
      requireOutsideRun(needsServer(name));
      return outside(...args);
    };
  /** Refuses each way to call a function that would run code after its step has ended. */
  const deferring = (name: string, real: CallableFunction | NewableFunction): object => {
    const check = (): void =>
      requireOutsideRun(`${name} would run code after the step has ended. ${TO_WAIT}`);
    return new Proxy(real, {
      apply(_target, _this, args) {
        check();
        return Reflect.apply(real, undefined, args);
      },
      construct(_target, args, newTarget) {
        check();
        return Reflect.construct(real, args, newTarget);
      },
    });
  };
  const randomByte = (server: ServerClockAndRandom): number => server.random() >>> 24;
  const maths = Object.getOwnPropertyNames(Math).map((name) => [name, Reflect.get(Math, name)]);
  return {
    console: createConsole(console, caller),
    crypto: overlay(crypto, {
      randomUUID: virtual(
        'crypto.randomUUID()',
        (server) =>
          'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () =>
            (randomByte(server) >> 4).toString(16),
          ),
        () => real.crypto.randomUUID(),
      ),
      getRandomValues: virtual(
        'crypto.getRandomValues()',
        (server, array: Uint8Array<ArrayBuffer>) => {
          const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
          bytes.set(bytes.map(() => randomByte(server)));
          return array;
        },
        (array) => real.crypto.getRandomValues(array),
      ),
    }),
    Date: createDate(virtual('The clock', ({ now }) => Math.floor(now / 1000), Date.now)),
    Math: {
      ...Object.fromEntries(maths),
      random: virtual('Math.random()', (server) => server.random() / TWO_TO_THE_32, Math.random),
    },
    performance: overlay(performance, {
      now: virtual(
        'performance.now()',
        ({ now }) => now / 1000,
        () => real.performance.now(),
      ),
    }),
    // Methods such as `Promise.resolve` construct their result through this proxy.
    Promise: deferring('A promise', Promise),
    queueMicrotask: deferring('queueMicrotask()', queueMicrotask),
    setInterval: deferring('setInterval()', setInterval),
    setTimeout: deferring('setTimeout()', setTimeout),
    structuredClone: cloneData,
  };
};

import { isObject } from '../../sim/data/type-guards.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { childrenOf, isDeepEqual, isSameList } from './values.ts';

type Override = readonly [owner: object, name: string, replacement: unknown];

const forbid = (name: string, alternative: string) => (): never => {
  throw new InvariantError(
    `${name} is nondeterministic, so the run could not be replayed. Use ${alternative}.`,
  );
};

const NONDETERMINISTIC_GLOBALS: readonly Override[] = [
  [Math, 'random', forbid('Math.random()', 'node.random() or node.pick()')],
  [crypto, 'randomUUID', forbid('crypto.randomUUID()', 'node.id with a counter')],
  [crypto, 'getRandomValues', forbid('crypto.getRandomValues()', 'node.random()')],
  [performance, 'now', forbid('performance.now()', 'node.now')],
  [Date, 'now', forbid('Date.now()', 'node.now')],
  [
    globalThis,
    'Date',
    new Proxy(Date, {
      apply: forbid('Date()', 'node.now'),
      construct: forbid('new Date()', 'node.now'),
    }),
  ],
  [globalThis, 'setTimeout', forbid('setTimeout()', 'node.setTimer()')],
  [globalThis, 'setInterval', forbid('setInterval()', 'node.setTimer()')],
];

const CONSOLE_METHODS = ['log', 'info', 'debug', 'warn', 'error', 'table', 'dir'] as const;

/** The console is silenced so that a handler's output appears only once. */
const REHEARSAL_GLOBALS: readonly Override[] = [
  ...NONDETERMINISTIC_GLOBALS,
  ...CONSOLE_METHODS.map((name): Override => [console, name, () => {}]),
];

const rehearse = <Result>(work: () => Result): Result => {
  const originals = REHEARSAL_GLOBALS.map(
    ([owner, name]): Override => [owner, name, Reflect.get(owner, name)],
  );
  for (const override of REHEARSAL_GLOBALS) Reflect.set(...override);
  try {
    return work();
  } finally {
    for (const original of originals) Reflect.set(...original);
  }
};

/**
 * Runs a step twice, the first time with the console silenced.
 * @throws InvariantError if it uses real clocks or unseeded randomness, or if the two results differ
 */
export const checkDeterminism = <Result>(step: () => Result): Result => {
  let rehearsed: Result;
  try {
    rehearsed = rehearse(step);
  } catch (error) {
    // Let the handler throw its own exception again, this time with its console output.
    if (!(error instanceof InvariantError)) step();
    throw error;
  }
  const result = step();
  if (isDeepEqual(result, rehearsed)) return result;
  throw new InvariantError(
    'The handler is nondeterministic: it gave two different results for the same state and event. Keep all variables in node.state, not at module level.',
  );
};

/** Bounds the cost of `withMutationCheck` on a large state. */
const MAX_WATCHED_VALUES = 2_000;

/** The advice for a handler that mutates a value which earlier states share. */
export const MUTATION_ADVICE =
  "Assign a new value to the field (state.log = [...state.log, entry]), or set updates: 'mutable'.";

/**
 * Returns `step` with a check that throws if it has changed the given values in place. It compares instead
 * of freezing, because code that has once seen frozen objects stays slower.
 */
export const withMutationCheck = <Result>(
  roots: readonly object[],
  step: () => Result,
): (() => Result) => {
  const watched = new Map<object, readonly unknown[]>();
  const queue = [...roots];
  for (const value of queue) {
    if (watched.has(value)) continue;
    const children = childrenOf(value);
    watched.set(value, children);
    const end = Math.min(children.length, MAX_WATCHED_VALUES - queue.length);
    for (let index = 0; index < end; index++) {
      const child = children[index];
      if (isObject(child)) queue.push(child);
    }
  }
  return () => {
    const result = step();
    watched.forEach((children, value) => {
      if (!isSameList(children, childrenOf(value))) {
        throw new InvariantError(`The handler changed a value in place. ${MUTATION_ADVICE}`);
      }
    });
    return result;
  };
};

/** Throws if a handler returned a promise. */
export const checkSynchronous = (returned: unknown): void => {
  if (returned === undefined || !(returned instanceof Promise)) return;
  // The rest of the handler will fail too; the error below is the one to report.
  returned.catch(() => {});
  throw new InvariantError(
    'Code cannot be async. To wait, set a timer ("after" in a machine), or send a message and handle its reply when it arrives.',
  );
};

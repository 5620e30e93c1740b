/* Keeps a module's own values constant. The module is evaluated afresh for each step, so a change would be lost without a word. */
import { hide } from './json.ts';
import type { StepRecord } from './step.ts';

const CHANGED_CONSTANT =
  'A constant outside functions cannot change. Keep this value in the state.';
const READ_ONLY_ERROR = /read-only|not extensible|delete|configurable/;

const refuseChange = (): never => {
  throw new Error(CHANGED_CONSTANT);
};

const freezeValue = (value: unknown): void => {
  if (Object(value) !== value || Object.isFrozen(value) || value instanceof RegExp) return;
  if (ArrayBuffer.isView(value))
    throw new Error(
      'A typed array cannot be a constant outside functions. Use a plain array, in the state if it changes.',
    );
  const object = value as { readonly [Symbol.toStringTag]?: string };
  const isCollection = value instanceof Map || value instanceof Set;
  if (isCollection || value instanceof WeakMap || value instanceof WeakSet)
    for (const name of ['add', 'set', 'delete', 'clear']) hide(value, name, refuseChange);
  if (object[Symbol.toStringTag] === 'Generator') hide(value, 'next', refuseChange);
  Object.values(Object.freeze(object)).forEach(freezeValue);
  if (isCollection) value.forEach(freezeValue);
};

/** Identifies an error by its message and its position in the student's code. */
const originOf = (thrown: unknown): string => {
  const error = thrown as Partial<Error> | undefined;
  return `${error?.message}${/module.js:[0-9:]+/.exec(String(error?.stack))}`;
};

/** The guard of one sandbox's constants. */
export interface ConstantGuard {
  /** The functions that the compiled code calls as `$$constants`. `source/module-state.ts` inserts the calls. */
  readonly calls: object;
  /** Whether a failed step is being repeated without freezing. */
  readonly isThawed: () => boolean;
  /** Runs a step. If it fails because it changed a constant, the record says so in those words. */
  readonly explainingChanges: (step: () => string) => string;
}

/** Creates the guard, which reports a changed constant in the record of the running step. */
export const createConstantGuard = (record: StepRecord): ConstantGuard => {
  let isThawed = false;

  const errorWithoutFreezing = (step: () => string): unknown => {
    const printed = [...record.output];
    isThawed = true;
    try {
      step();
      return undefined;
    } catch (error) {
      return error;
    } finally {
      isThawed = false;
      record.output = printed;
    }
  };

  return {
    calls: Object.freeze({
      refuse: refuseChange,
      second: (_: unknown, value: unknown) => value,
      isFrozen: Object.isFrozen,
      freeze(values: unknown[], readers: readonly (() => unknown)[]) {
        if (isThawed) return;
        for (const read of readers)
          try {
            values.push(read());
          } catch {
            // A function may have returned before it declared a variable.
          }
        values.forEach(freezeValue);
      },
    }),
    isThawed: () => isThawed,
    explainingChanges: (step) => {
      try {
        return step();
      } catch (thrown) {
        if (!(thrown instanceof TypeError && READ_ONLY_ERROR.test(thrown.message))) throw thrown;
        // QuickJS has the same words for every read-only value. A step that gets further without freezing changed a constant.
        const isSame = originOf(errorWithoutFreezing(step)) === originOf(thrown);
        record.stopped = isSame
          ? undefined
          : { message: CHANGED_CONSTANT, stack: String(thrown.stack) };
        throw thrown;
      }
    },
  };
};

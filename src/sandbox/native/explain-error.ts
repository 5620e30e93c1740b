/* Adds the fix to an engine's error about one of the kit's names. */
import * as kit from '../../kit/index.ts';

/** The useful exports of XState that the kit does not pass on. */
const XSTATE_NAMES = ['createMachine', 'log'];

/** Matches the wording of V8, SpiderMonkey, QuickJS and JavaScriptCore. */
const UNDEFINED_NAME = /^'?([\w$]+)'? is not defined$|^Can't find variable: ([\w$]+)$/;

/** A bundler calls an import as `(0, quorate.done)()`. */
const NOT_CALLABLE = /^(?:\(0 ?, [\w$]+\.)?([\w$]+)\)? is not a function/;

const explain = (message: string): string => {
  const missing = UNDEFINED_NAME.exec(message)?.findLast(Boolean) ?? '';
  if (missing in kit || XSTATE_NAMES.includes(missing))
    return `${missing} is not defined. Add: import { ${missing} } from '${missing in kit ? 'quorate' : 'xstate'}';`;
  const [, called = ''] = NOT_CALLABLE.exec(message) ?? [];
  return called in kit && typeof Reflect.get(kit, called) !== 'function'
    ? `${called} is a value, not a function. Write ${called} without the parentheses.`
    : message;
};

/** Rewords an error about a forgotten import, or about a call of a value such as `done`, and returns it. */
export const explainError = (error: unknown): unknown => {
  if (error instanceof ReferenceError || error instanceof TypeError)
    Reflect.set(error, 'message', explain(error.message));
  return error;
};

import * as kit from '../kit/index.ts';
import { StepContext } from '../kit/node/step-context.ts';
import { asHandlers } from '../kit/statechart/as-handlers.ts';
import { withStateChanges } from '../kit/statechart/state-changes.ts';
import { formatValue } from '../sim/data/format-value.ts';
import { isObject } from '../sim/data/type-guards.ts';
import { CONSOLE_NOTE } from '../sim/machine/console-notes.ts';
import { WITH_MACHINE } from '../sim/machine/statechart.ts';

/** The members of a definition that hold code which runs in or after a step. */
const CODE_MEMBERS = [
  'initialState',
  'fresh',
  'start',
  'enter',
  'states',
  'inEveryState',
  'invariants',
];

const CAPTURED_METHODS: readonly PropertyKey[] = ['log', 'info', 'debug', 'warn', 'error'];

type AnyFunction = (...args: unknown[]) => unknown;

/** Copies nested objects and arrays, wrapping each function in them. */
const wrapFunctions = (value: unknown, wrap: (inner: AnyFunction) => AnyFunction): unknown => {
  if (typeof value === 'function') return wrap(value as AnyFunction);
  if (Array.isArray(value)) return value.map((item) => wrapFunctions(item, wrap));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, wrapFunctions(item, wrap)]),
  );
};

/**
 * Returns the kit and the console as a user's files see them. A handler's console output becomes notes of its
 * step. Its exception passes through `locate` and carries that output, since a failed step has no record.
 */
export const instrument = (
  locate: (error: unknown) => unknown,
): { readonly kit: object; readonly console: Console } => {
  let step: { readonly node: StepContext; readonly lines: string[] } | null = null;
  const wrap =
    (inner: AnyFunction): AnyFunction =>
    (...args) => {
      const [node] = args;
      const outer = step;
      const lines: string[] = [];
      step = node instanceof StepContext ? { node, lines } : null;
      try {
        return inner(...args);
      } catch (error) {
        if (error instanceof Error) Reflect.set(error, 'consoleLines', lines);
        throw locate(error);
      } finally {
        step = outer;
      }
    };
  const log = (...values: unknown[]): void => {
    const text = values.map((value) => (value === '' ? '' : formatValue(value))).join(' ');
    step?.lines.push(text);
    step?.node.note('', { id: CONSOLE_NOTE, data: { text } });
  };
  const wrapCode = (definition: object): never => {
    const handlers: { readonly [WITH_MACHINE]?: (variant: unknown) => object } =
      asHandlers(definition);
    const withMachine = handlers[WITH_MACHINE];
    const members = Object.entries(handlers).map(([name, value]) => [
      name,
      CODE_MEMBERS.includes(name) ? wrapFunctions(value, wrap) : value,
    ]);
    return {
      ...Object.fromEntries(members),
      // A step is repeated on a variant of the machine to learn its guards, actions and descriptions.
      ...(withMachine && { [WITH_MACHINE]: (variant: unknown) => wrapCode(withMachine(variant)) }),
    } as never; // the definition keeps its type, whatever that is
  };
  return {
    kit: {
      ...kit,
      defineNode: (definition: object) => kit.defineNode(wrapCode(definition)),
      defineProtocol: (definition: object) =>
        withStateChanges(kit.defineProtocol(wrapCode(definition))),
    },
    console: new Proxy(console, {
      get: (real, name) =>
        step !== null && CAPTURED_METHODS.includes(name) ? log : Reflect.get(real, name),
    }),
  };
};

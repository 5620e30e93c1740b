/* Runs a user's code, and knows which part of it is running: its files as they load, a server's step, or a property. */
import { STRICT_METHODS } from '../kit/diagnosis/strict-node.ts';
import { StepContext } from '../kit/node/step-context.ts';
import { formatValue } from '../sim/data/format-value.ts';
import { split } from '../sim/data/random.ts';
import { CONSOLE_NOTE } from '../sim/machine/console-notes.ts';
import type { EventBase } from '../sim/machine/wire.ts';
import { explainError } from './explain-error.ts';
import { createConstants } from './prelude/constants.ts';
import { createPrelude, type Server } from './prelude/globals.ts';
import { withOneSort } from './prelude/sort.ts';

export type AnyFunction = (...args: unknown[]) => unknown;

/** What differs between the sandbox and the places that run a user's files natively. */
export interface Host {
  /** Adds to an error what its stack says about the user's code, such as its `location`, and returns it. */
  readonly locate: (error: unknown) => unknown;
  /** Returns the user's code, as source or compiled. */
  readonly readCode: () => string;
  /** Whether code that is no part of a run, such as a figure, may use the computer's clock and chance. */
  readonly isNative: boolean;
}

/** A running call of a handler, an initial state or a property. */
interface Call {
  /** Null for a property, which belongs to no server. */
  readonly server: Server | null;
  readonly lines: string[];
}

/** Returns the clock and chance of a starting server. Its draws differ from those of its first step, which count upwards. */
const startingServer = ({ now, random }: EventBase = { now: 0, random: 0 }): Server => {
  let part = -1;
  return { now, random: (): number => split(random, --part) };
};

const serverOf = (argument: unknown): Server | null => {
  if (argument instanceof StepContext) return Object.assign(argument, STRICT_METHODS);
  const input = Object(argument);
  return 'incarnation' in input && 'peers' in input ? startingServer(input.startEvent) : null;
};

/** Returns the globals of a user's code, and the functions through which it must be called. */
export const createCalls = ({ isNative, locate }: Host) => {
  let call: Call | null = null;
  let isLoading = false;
  const constants = createConstants(() => Boolean(call?.server));
  const print = (...values: readonly unknown[]): void => {
    const text = values.map((value) => (value === '' ? '' : formatValue(value))).join(' ');
    call?.lines.push(text);
    if (call?.server instanceof StepContext)
      call.server.note('', { id: CONSOLE_NOTE, data: { text } });
  };
  const globals = createPrelude({
    server: () => call?.server ?? null,
    printer: () => (call?.server instanceof StepContext ? print : null),
    // An installed package may use chance while it loads, unless the user's own file has called it.
    isOutsideRun: (error) =>
      isNative && call === null && !(isLoading && 'location' in Object(locate(error))),
  });
  constants.exempt(...Object.values(globals));
  const run = <Result>(work: () => Result): Result => {
    try {
      return withOneSort(work);
    } catch (error) {
      throw explainError(locate(error));
    }
  };
  return {
    globals,
    guards: constants.guards,
    exempt: constants.exempt,
    /** Evaluates the user's files, and freezes the data outside their functions. Returns every value in that data. */
    load(evaluate: () => void): readonly unknown[] {
      isLoading = true;
      try {
        return run(() => constants.load(evaluate));
      } finally {
        isLoading = false;
      }
    },
    /**
     * Wraps a handler, an initial state or a property. A handler's console output becomes notes of its step. Its
     * exception carries that output too, since a failed step has no record.
     */
    wrap:
      (inner: AnyFunction): AnyFunction =>
      (...args) => {
        const outer = call;
        const lines: string[] = [];
        call = { server: serverOf(args[0]), lines };
        try {
          return run(() => constants.check(() => inner(...args)));
        } catch (error) {
          if (error instanceof Error) Reflect.set(error, 'consoleLines', lines);
          throw error;
        } finally {
          call = outer;
        }
      },
  };
};

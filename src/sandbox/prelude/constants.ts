/*
 * Keeps the data outside a user's functions constant. All servers, runs and replays share it, so a change would let
 * servers talk without a message, and make a run depend on earlier ones.
 */
import { SharedList } from '../../sim/data/shared-list.ts';
import { SharedMap } from '../../sim/data/shared-map.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { createMethodGuard, freezeOne } from './freeze.ts';

const PROBLEM = 'Data outside functions cannot change, because all servers and replays share it.';

const IN_STEP = `${PROBLEM} Keep it in the server’s state (a machine’s context), and send a message to tell other servers.`;
const ELSEWHERE = `${PROBLEM} To remember the past, let each server keep it in a durable field, such as highestRound, or write a monitor.`;

const isReference = (value: unknown): value is object => Object(value) === value;

/** Returns the guards of one load of a user's files. */
export const createConstants = (isInStep: () => boolean) => {
  /** The values that the files have handed over, or null once they have loaded. */
  let held: unknown[] | null = null;
  const constants = new WeakSet<object>([globalThis]);
  /** A regular expression with the flag g or y must stay writable, so it is compared instead. */
  const patterns = new Map<RegExp, number>();
  let refusal: Error | null = null;
  const refuse = (): void => {
    if (held !== null) return;
    refusal = new InvariantError(isInStep() ? IN_STEP : ELSEWHERE);
    throw refusal;
  };
  const hold = <Value>(value: Value): Value => {
    held?.push(value);
    return value;
  };
  const guardMethods = createMethodGuard((args) => {
    refuse();
    args.forEach(hold);
  });
  const freezeAll = (values: unknown[]): readonly unknown[] => {
    for (const value of values) {
      if (!isReference(value) || constants.has(value)) continue;
      if (value instanceof RegExp) {
        if (value.global || value.sticky) patterns.set(value, value.lastIndex);
        continue;
      }
      constants.add(value);
      const isShared = value instanceof SharedList || value instanceof SharedMap;
      for (const each of isShared ? value : freezeOne(value, guardMethods)) values.push(each);
    }
    return values;
  };
  const checkPatterns = (): void => {
    for (const [pattern, lastIndex] of patterns) {
      if (pattern.lastIndex === lastIndex) continue;
      pattern.lastIndex = lastIndex;
      throw new InvariantError(
        `${PROBLEM} The regular expression ${pattern} remembers where it last matched. Remove its flag g or y, or move it into the function.`,
      );
    }
  };
  return {
    /** The functions that the compiled code calls as `$$constants`. `sandbox/source/write-guards.ts` inserts the calls. */
    guards: {
      refuse,
      hold,
      second: (_: unknown, value: unknown): unknown => value,
      isFrozen: (value: object): boolean => constants.has(value),
      /** Takes the variables of a file, and the functions that read those which its closures have captured. */
      freeze(values: readonly unknown[], readers: readonly (() => unknown)[]): void {
        values.forEach(hold);
        for (const read of readers)
          try {
            hold(read());
          } catch {
            // A function may have returned before it declared the variable.
          }
      },
      /** Takes an object that the code is about to change. */
      writable<Value>(value: Value): Value {
        if (constants.has((ArrayBuffer.isView(value) ? value.buffer : value) as object)) refuse();
        // The compiler hands over only the functions to whose members the code assigns by name.
        return typeof value === 'function' ? hold(value) : value;
      },
      /** Guards a container's methods now, because the code is about to freeze it, bind one, or hide values in it. */
      lock<Value>(value: Value): Value {
        if (held !== null && isReference(value)) guardMethods(value);
        return value;
      },
    },
    /** Leaves objects unfrozen, with all that is in them. The code still cannot assign to their members. */
    exempt(...values: readonly object[]): void {
      for (const value of values) constants.add(value);
    },
    /** Evaluates the files and freezes their data. Returns every value in that data. */
    load(evaluate: () => void): readonly unknown[] {
      const values: unknown[] = [];
      held = values;
      try {
        evaluate();
      } finally {
        held = null;
      }
      return freezeAll(values);
    },
    /** Runs a step or a property, and throws if it tried to change a constant, even if it caught that error. */
    check<Result>(work: () => Result): Result {
      refusal = null;
      const result = work();
      if (refusal !== null) throw refusal;
      checkPatterns();
      return result;
    },
  };
};

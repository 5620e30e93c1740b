/* Lets the page call the functions of a definition, and those that they return, without giving them any of its own. */
import { combinationOf } from '../../../kit/statechart/references.ts';
import { decodeTrusted, encode } from '../codec.ts';
import { withPlainNote } from '../plain-note.ts';
import { TextCache } from '../text-cache.ts';
import type { Address, Callback } from '../wire.ts';
import { withBudget } from './budget.ts';
import { objectOf } from './objects.ts';

type AnyFunction = (...args: never[]) => unknown;

const CACHED_CHARACTERS = 100_000;

/** The functions of the definition, and those in the results of recent calls. */
const defined: AnyFunction[] = [];
const returned = new TextCache<readonly AnyFunction[]>(CACHED_CHARACTERS);

/** Numbers a function of the definition, and keeps what a chart shows of a guard or action. */
export const outlineDefined = (given: AnyFunction): object => {
  const { type, event, delay, stateValue, quorum } = given as unknown as Record<string, unknown>;
  const shown = Object.entries({ type, event, delay, stateValue, quorum }).filter(
    ([, each]) => each,
  );
  return { index: defined.push(given) - 1, ...combinationOf(given), ...Object.fromEntries(shown) };
};

/** Returns the function at an address. */
export const functionAt = ({ index, call: text }: Address): AnyFunction | undefined => {
  if (text === undefined) return defined[index];
  if (returned.get(text) === undefined) call(text);
  return returned.get(text)?.[index];
};

/**
 * Makes the call that a text encodes. If the function calls one in its arguments, and the text lacks that
 * answer, the reply is `?` and the question. The page then repeats the call with the answer.
 */
export const call = (text: string): string => {
  const state: { question?: string } = {};
  const revive = (callback: Callback): unknown => {
    if ('where' in callback)
      return (test: (server: unknown) => boolean) =>
        callback.where.filter(({ state }) => test(state)).map(({ id }) => id);
    return (...given: readonly unknown[]) => {
      const question = encode([callback.index, given]);
      if (question in answers) return answers[question];
      state.question ??= question;
      throw new Error('The page has yet to answer.');
    };
  };
  const [address, args, answers] = decodeTrusted(text, { revive, objectOf }) as [
    Address,
    never[],
    Record<string, unknown>,
  ];
  const callee = functionAt(address);
  const functions: AnyFunction[] = [];
  const outline = (each: AnyFunction) => ({ index: functions.push(each) - 1 });
  try {
    const reply = withBudget(() => encode(callee?.(...args), { outline, replace: withPlainNote }));
    if (functions.length > 0) returned.set(text, functions);
    return state.question === undefined ? reply : `?${state.question}`;
  } catch (error) {
    if (state.question === undefined) throw error;
    return `?${state.question}`;
  }
};

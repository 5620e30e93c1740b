/*
 * Engines differ in the last digit of `Math.sin` and the like. The sandbox is the same on every computer, but not the
 * same as the command. So it runs them, and refuses a step only if such a digit could leave it. To find that out, it
 * repeats the work with slightly different results of those functions.
 */

const INEXACT =
  'acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh';

/** A number with at least 15 digits, of which some follow the point. */
const UNROUNDED = /(?=\d+\.)[\d.]{16}/;

/** A relative change that outlasts some more arithmetic, and that rounding removes. */
const NUDGE = 1e-13;

interface Use {
  /** The first function that gave an unrounded result in the present work. */
  name?: string | undefined;
  /** The function whose result may be in a value that repeating the work would not change. */
  stored?: string | undefined;
  /** The same, for the module's constants. */
  loaded?: string | undefined;
  /** The number of results that have been changed, while the work is repeated. */
  nudges?: number | undefined;
}

const use: Use = {};

/**
 * Notes that a function gave a result, and returns it.
 * @param isStored whether the code has assigned the result already, as `**=` does
 */
export const noteInexact = (result: number, isStored = false, name = 'The operator **'): number => {
  if (Number.isSafeInteger(result) || !UNROUNDED.test(`${result}`) || typeof result !== 'number')
    return result;
  use.name ??= name;
  if (isStored) use.stored ??= name;
  // Equal changes would cancel in a quotient.
  return use.nudges === undefined ? result : result * (1 + NUDGE * (1 + (use.nudges++ % 7)));
};

/** Makes the inexact members of `Math` note their results. */
export const watchMaths = (): void => {
  for (const name of INEXACT.split(' ')) {
    const original: (...args: readonly number[]) => number = Reflect.get(Math, name);
    Reflect.set(Math, name, (...args: readonly number[]) =>
      noteInexact(original(...args), false, `Math.${name}()`),
    );
  }
};

/** Returns the function whose last digit could change the text that some work has just given, if any. */
const findInexact = (text: string, repeat: () => string): string | undefined => {
  if ((use.stored ?? use.name) === undefined || !UNROUNDED.test(text)) return undefined;
  if (use.stored !== undefined) return use.stored;
  use.nudges = 0;
  try {
    return repeat() === text ? undefined : use.name;
  } catch {
    return use.name;
  } finally {
    use.nudges = undefined;
  }
};

/** Finds out whether the constants of a module that has just loaded hold an inexact result. `reload` lists them anew. */
export const checkConstants = (
  values: readonly unknown[],
  reload: () => readonly unknown[],
): void => {
  if (use.name === undefined) return;
  const listUnrounded = (all: readonly unknown[]): string =>
    all.filter((each) => Object(each) !== each && UNROUNDED.test(String(each))).join();
  use.loaded = findInexact(listUnrounded(values), () => listUnrounded(reload()));
};

/** Computes the encoded result of a step, and throws if another engine could give other digits in it. */
export const requireExact = (step: () => string): string => {
  use.name = undefined;
  use.stored = use.loaded;
  const result = step();
  const name = findInexact(result, step);
  if (name === undefined) return result;
  throw new Error(
    `${name} can differ in its last digit between browsers and the command. Round the result before you store or send it, as with Math.round(), or use the command: quorate serve --protocol FILE.`,
  );
};

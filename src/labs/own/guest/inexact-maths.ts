/*
 * Engines differ in the last digit of `Math.sin` and the like. The sandbox is the same on every computer, but not the
 * same as the command. So it runs them, and refuses a step only if such a digit could leave it.
 */

const INEXACT =
  'acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh';

/** A number with at least 15 digits, of which some follow the point. */
const UNROUNDED = /(?=\d+\.)[\d.]{16}/;

/** The first function that gave an unrounded result, while the code loaded and in the present request. */
const used: { whileLoading?: string | undefined; now?: string | undefined } = {};

/** Notes that a function gave a result, and returns it. */
export const noteInexact = (result: number, name = 'The operator **'): number => {
  if (!Number.isSafeInteger(result) && UNROUNDED.test(`${result}`)) used.now ??= name;
  return result;
};

/** Makes the inexact members of `Math` note their results. */
export const watchMaths = (): void => {
  for (const name of INEXACT.split(' ')) {
    const original: (...args: readonly number[]) => number = Reflect.get(Math, name);
    Reflect.set(Math, name, (...args: readonly number[]) =>
      noteInexact(original(...args), `Math.${name}()`),
    );
  }
};

/** Keeps what has been noted for all later steps, since the module's constants may hold the results. */
export const finishLoading = (): void => {
  used.whileLoading = used.now;
};

/** Computes the encoded result of a step, and throws if another engine could give other digits in it. */
export const requireExact = (step: () => string): string => {
  used.now = used.whileLoading;
  const result = step();
  if (used.now === undefined || !UNROUNDED.test(result)) return result;
  throw new Error(
    `${used.now} can differ in its last digit between browsers and the command. Round the result before you store or send it, as with Math.round(), or use the command: quorate serve --protocol FILE.`,
  );
};

/* Keeps a misspelt name out of the inferred types, where it would declare itself and so be no error. */
import { distance } from 'fastest-levenshtein';

const MIN_LETTERS = 3;

const sortLetters = (name: string): string => name.split('').sort().join('');

/** Returns whether two names differ in case, in a swap of two letters, or in one letter that is missing. */
const differsBySlip = (one: string, other: string): boolean => {
  if (one === other || Math.max(one.length, other.length) < MIN_LETTERS) return false;
  if (one.toLowerCase() === other.toLowerCase()) return true;
  // A replaced letter often makes another word, as in `ping` and `pong`, and a digit does too.
  if (one.length === other.length)
    return distance(one, other) === 2 && sortLetters(one) === sortLetters(other);
  return distance(one, other) === 1 && one.replace(/\D/g, '') === other.replace(/\D/g, '');
};

/** Returns the one of `names` that a name misspells, or else the name itself. */
export const respell = (name: string, names: readonly string[]): string =>
  names.find((other) => differsBySlip(name, other)) ?? name;

/** Leaves out the names that only extend a name or shorten it, as `nack` and `acks` do `ack`. */
export const withoutRelatives = (name: string, names: readonly string[]): readonly string[] => {
  const folded = name.toLowerCase();
  return names.filter((other) => {
    const each = other.toLowerCase();
    return each === folded || !(each.includes(folded) || folded.includes(each));
  });
};

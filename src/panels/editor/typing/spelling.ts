/*
 * Keeps misspelt names out of the inferred types. Otherwise the typo would become part of the type, and never be
 * reported.
 */
import { distance } from 'fastest-levenshtein';

const MIN_LETTERS = 3;

const sortLetters = (name: string): string => name.split('').sort().join('');

/** Returns whether two names differ in case, in a swap of two letters, or in one letter that is missing. */
const differsBySlip = (one: string, other: string): boolean => {
  if (one === other || Math.max(one.length, other.length) < MIN_LETTERS) return false;
  if (one.toLowerCase() === other.toLowerCase()) return true;
  // A replaced letter or an added digit does not count as a typo, because it often makes a different name, as in `ping`
  // and `pong`.
  if (one.length === other.length)
    return distance(one, other) === 2 && sortLetters(one) === sortLetters(other);
  return distance(one, other) === 1 && one.replace(/\D/g, '') === other.replace(/\D/g, '');
};

/** Returns the entry of `names` of which `name` looks like a typo, or else `name` itself. */
export const correctSpelling = (name: string, names: readonly string[]): string =>
  names.find((other) => differsBySlip(name, other)) ?? name;

/**
 * Filters out the names that contain `name` or are contained in it, as `nack` and `acks` contain `ack`. These are
 * related names rather than typos.
 */
export const withoutLongerOrShorterNames = (
  name: string,
  names: readonly string[],
): readonly string[] => {
  const folded = name.toLowerCase();
  return names.filter((other) => {
    const each = other.toLowerCase();
    return each === folded || !(each.includes(folded) || folded.includes(each));
  });
};

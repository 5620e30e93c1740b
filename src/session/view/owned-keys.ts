import type { Holdings } from '../../sim/protocol/copies.ts';

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];

/**
 * Returns `keys`, followed by an example key for each server that owns none of them and stores no other. The example is
 * the next letter that the server owns.
 */
export const withKeyForEachServer = (
  keys: readonly string[],
  cluster: readonly Holdings[],
): readonly string[] => {
  // Counting from the lowest key keeps the examples the same when another key is used.
  const start = Math.max(
    0,
    LETTERS.findIndex((letter) => keys.includes(letter)),
  );
  const letters = [...LETTERS.slice(start), ...LETTERS.slice(0, start)];
  const all = [...keys];
  for (const { copies, ownsKey } of cluster) {
    if (ownsKey === undefined || all.some((key) => ownsKey(key))) continue;
    if (copies.some(({ key }) => key !== undefined && ownsKey(key))) continue;
    const example = letters.find((key) => ownsKey(key));
    if (example !== undefined) all.push(example);
  }
  return all;
};

/** Returns the first index below `length` that fails a test, or else `length`. Those that pass must come first. */
export const bisect = (length: number, passes: (index: number) => boolean): number => {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** Counts the numbers of an ascending list that are less than a bound. */
export const countBelow = (ascending: ArrayLike<number>, bound: number): number =>
  bisect(ascending.length, (index) => (ascending[index] ?? bound) < bound);

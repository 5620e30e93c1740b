/* JavaScript leaves the order open if a comparison is inconsistent, as in `sort(() => Math.random() - 0.5)` or `a > b ? 1 : -1`. This sort gives one order in every engine. */

type Compare = (one: unknown, other: unknown) => number;

/** V8 sorts a shorter list by insertion. This sort makes the same comparisons, so such a list gets Node's usual order. */
const SHORT_LIST = 64;

const insertionSort = (items: readonly unknown[], compare: Compare): unknown[] => {
  if (items.length < 2) return [...items];
  const isBelowPrevious = (index: number): boolean => compare(items[index], items[index - 1]) < 0;
  const isDescending = isBelowPrevious(1);
  let run = 2;
  while (run < items.length && isBelowPrevious(run) === isDescending) run += 1;
  const sorted = isDescending ? items.slice(0, run).reverse() : items.slice(0, run);
  for (const item of items.slice(run)) {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(item, sorted[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    sorted.splice(low, 0, item);
  }
  return sorted;
};

const mergeSort = (items: readonly unknown[], compare: Compare): unknown[] => {
  if (items.length < SHORT_LIST) return insertionSort(items, compare);
  const half = items.length >> 1;
  const left = mergeSort(items.slice(0, half), compare);
  const right = mergeSort(items.slice(half), compare);
  // A log is often sorted again after one more entry.
  if (!(compare(right[0], left[half - 1]) < 0)) return left.concat(right);
  const merged: unknown[] = [];
  let [one, other] = [0, 0];
  while (one < half && other < right.length)
    merged.push(compare(right[other], left[one]) < 0 ? right[other++] : left[one++]);
  return merged.concat(left.slice(one), right.slice(other));
};

const engineSort = Array.prototype.sort;

/** The methods that replace those of `Array.prototype`. Without a comparison, all engines agree already. */
export const SORT_METHODS = {
  sort(this: unknown[], compare?: Compare): unknown[] {
    if (typeof compare !== 'function') return engineSort.call(this, compare);
    const items = Array.from(this).filter((item) => item !== undefined);
    const sorted = mergeSort(items, compare);
    for (let index = 0; index < this.length; index++) this[index] = sorted[index];
    return this;
  },
  toSorted(this: unknown[], compare?: Compare): unknown[] {
    return SORT_METHODS.sort.call(Array.from(this), compare);
  },
};

/** Runs code with `SORT_METHODS`. Outside the sandbox, a user's code shares its arrays with the whole program. */
export const withOneSort = <Result>(work: () => Result): Result => {
  const { sort, toSorted } = Array.prototype;
  if (sort === SORT_METHODS.sort) return work();
  Object.assign(Array.prototype, SORT_METHODS);
  try {
    return work();
  } finally {
    Object.assign(Array.prototype, { sort, toSorted });
  }
};

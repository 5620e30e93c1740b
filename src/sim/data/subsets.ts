/** Lists the subsets of one size, each in the order of the elements. */
export const subsetsOf = <Element>(
  elements: readonly Element[],
  size: number,
): readonly (readonly Element[])[] =>
  size === 0
    ? [[]]
    : elements.flatMap((first, index) =>
        subsetsOf(elements.slice(index + 1), size - 1).map((rest) => [first, ...rest]),
      );

/** Items that cost at least `cost`, and that are expensive to list. */
export interface LazyCostGroup<Item> {
  readonly cost: number;
  readonly list: () => readonly Item[];
}

/** Yields items as a stable sort by cost would, but lists a family only when the search reaches its cost. */
export function* cheapestFirst<Item extends { readonly cost: number }>(
  families: readonly LazyCostGroup<Item>[],
): Generator<Item> {
  const waiting: { readonly item: Item; readonly order: number }[] = [];
  const sorted = [...families.entries()].sort(([, a], [, b]) => a.cost - b.cost);
  for (const [index, [order, { list }]] of sorted.entries()) {
    waiting.push(...list().map((item) => ({ item, order })));
    waiting.sort((a, b) => a.item.cost - b.item.cost || a.order - b.order);
    const next = sorted[index + 1]?.[1].cost ?? Number.POSITIVE_INFINITY;
    const count = waiting.findLastIndex(({ item }) => item.cost < next) + 1;
    for (const { item } of waiting.splice(0, count)) yield item;
  }
}

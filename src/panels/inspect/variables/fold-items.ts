import type { ValueDisplayItem } from '../../../narration/variables.ts';

/** An item of a list, with what is written around it. */
interface ListedItem {
  readonly position: number;
  readonly item: ValueDisplayItem;
  /** A log entry's epoch (term, view or ballot). Set only if it differs from that of the previous entry shown. */
  readonly epoch: string | undefined;
  readonly separator: string;
}

const epochOf = (item: ValueDisplayItem | undefined): string | undefined =>
  item?.pieces.find((piece) => typeof piece !== 'string')?.epoch;

/** Returns whether an item is a single chip (a boxed value) without text, which needs no comma after it. */
const isBareChip = ({ pieces }: ValueDisplayItem): boolean =>
  pieces.length === 1 && typeof pieces[0] !== 'string';

/**
 * Returns how many lines a collapsed list may take: one if it has only chips, three if it has at most three items, and
 * otherwise two.
 */
export const maxFoldedLinesOf = (
  items: readonly ValueDisplayItem[],
  hasRemark: boolean,
): number => {
  if (items.every(isBareChip) && !hasRemark) return 1;
  return items.length <= 3 ? 3 : 2;
};

/**
 * Chooses the `count` items that a collapsed list shows, preferring changed items and then the last ones. They are
 * returned in their original order.
 */
export const chooseItemsToShow = (
  items: readonly ValueDisplayItem[],
  count: number,
): readonly ListedItem[] =>
  [...items.entries()]
    .sort(([, a], [, b]) => Number(a.isChanged === true) - Number(b.isChanged === true))
    .slice(-count)
    .sort(([a], [b]) => a - b)
    .map(([position, item], index, shown) => ({
      position,
      item,
      epoch: epochOf(item) === epochOf(shown[index - 1]?.[1]) ? undefined : epochOf(item),
      separator: index === shown.length - 1 || isBareChip(item) ? '' : ',',
    }));

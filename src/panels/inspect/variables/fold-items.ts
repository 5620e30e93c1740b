import type { ValueDisplayItem } from '../../../narration/variables.ts';

/** An item of a list, with what is written around it. */
interface ListedItem {
  readonly position: number;
  readonly item: ValueDisplayItem;
  /** The epoch of a log entry, where it differs from that of the entry before. */
  readonly epoch: string | undefined;
  readonly separator: string;
}

const epochOf = (item: ValueDisplayItem | undefined): string | undefined =>
  item?.pieces.find((piece) => typeof piece !== 'string')?.epoch;

/** Returns whether an item is a chip without words, which needs no comma. */
const isBareChip = ({ pieces }: ValueDisplayItem): boolean =>
  pieces.length === 1 && typeof pieces[0] !== 'string';

/** Returns the lines that a folded list may take. Chips get one, and up to three longer items one each. */
export const maxFoldedLinesOf = (
  items: readonly ValueDisplayItem[],
  hasRemark: boolean,
): number => {
  if (items.every(isBareChip) && !hasRemark) return 1;
  return items.length <= 3 ? 3 : 2;
};

/** Chooses `count` items, in their order: first the changed ones, and then the last. */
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

import { type UIEvent, useLayoutEffect, useRef, useState } from 'react';

/** The gap between two columns. */
const GAP_PIXELS = 2;

/** The width of a narrowed column, which shows only each entry's epoch (term, view or ballot). */
const NARROW_PIXELS = 24;

/** Within this distance, the table counts as scrolled to its end. */
const END_PIXELS = 24;

/**
 * Returns the first column that shows contents. Earlier columns show only epochs, so that the log
 * fits. If it must scroll anyway, contents take about half of the width. `whole` and `narrow` are
 * column widths in pixels, with and without contents.
 */
export const firstExpandedColumn = (
  whole: readonly number[],
  narrow: number,
  room: number,
): number => {
  const narrowest = whole.length * narrow;
  let free = narrowest <= room ? room - narrowest : room / 2;
  let first = whole.length;
  for (const width of whole.toReversed()) {
    free -= width - narrow;
    if (free < 0) break;
    first -= 1;
  }
  return first;
};

const columnsOf = (scroller: HTMLElement): HTMLElement[] => [
  ...scroller.querySelectorAll<HTMLElement>('th[data-index]'),
];

/** Returns the right edge of the last log column, relative to the table. */
const latestEnd = (scroller: HTMLElement): number => {
  const latest = columnsOf(scroller).at(-1);
  return latest === undefined ? 0 : latest.offsetLeft + latest.offsetWidth;
};

/** Returns the first column with room to show its entries' contents. */
const measureFirstWhole = (scroller: HTMLElement): number => {
  const columns = columnsOf(scroller);
  const [first] = columns;
  if (first === undefined) return 0;
  scroller.dataset['measured'] = 'true';
  const widths = columns.map(({ offsetWidth }) => offsetWidth + GAP_PIXELS);
  delete scroller.dataset['measured'];
  const narrow = NARROW_PIXELS + GAP_PIXELS;
  const room = scroller.clientWidth - first.offsetLeft;
  // `room` leaves no space for the leaders' next and match columns. The entries' contents matter more, and the user can
  // scroll to those columns.
  return firstExpandedColumn(widths, narrow, room);
};

/**
 * Narrows a log table's earliest columns until the table fits its scrolling container, and keeps the last log column in
 * view.
 */
export const useFittedColumns = (lastColumn: string | undefined) => {
  const scroller = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  const [firstWhole, setFirstWhole] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it grows by a column
  useLayoutEffect(() => {
    const { current } = scroller;
    if (current === null) return;
    const measure = () => setFirstWhole(measureFirstWhole(current));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [lastColumn]);
  // Keep the latest entries visible unless the user has scrolled back.
  // biome-ignore lint/correctness/useExhaustiveDependencies: its columns are more, or have other widths
  useLayoutEffect(() => {
    const { current } = scroller;
    if (current !== null && isAtEnd.current) {
      current.scrollLeft = Math.max(0, latestEnd(current) - current.clientWidth);
    }
  }, [lastColumn, firstWhole]);
  const onScroll = ({ currentTarget }: UIEvent<HTMLElement>): void => {
    const { scrollLeft, clientWidth } = currentTarget;
    isAtEnd.current = scrollLeft + clientWidth >= latestEnd(currentTarget) - END_PIXELS;
  };
  return { scroller, firstWhole, onScroll };
};

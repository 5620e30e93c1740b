import { type ComponentProps, useEffect, useLayoutEffect, useRef } from 'react';
import { pageSession } from '../../../session/store.ts';
import { scrollToLineInBlock } from './reveal-line.ts';

/** The view follows the first of these that it has. */
const FOLLOWED = [
  '[data-deciding]',
  '[data-chosen]',
  '[data-changed]',
  '[data-state="ran"]',
  '[data-running]',
];

interface Focus {
  /** The line at which the reader holds the listing. */
  readonly topLine: string | undefined;
  readonly chosenLine: string | undefined;
  /** Changes with the lines that the run marks. */
  readonly stepKey: string;
  /** Reports the line of an open block that is under the pointer. */
  readonly onPoint: (lineId: string | undefined) => void;
}

/** A row, and its distance from the start of the listing when it was last seen. */
interface Anchor {
  readonly row: HTMLElement;
  readonly y: number;
}

const anchorAt = (box: Element, row: HTMLElement | null | undefined): Anchor | undefined =>
  row?.isConnected
    ? { row, y: row.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop }
    : undefined;

const openRowsOf = (box: Element): readonly HTMLElement[] => [
  ...box.querySelectorAll<HTMLElement>('[data-line]:not([data-folded])'),
];

/** Holds the listing at the first line in view, or else at the last one above it. */
const holdAtTop = (box: Element): Anchor | undefined => {
  const rows = openRowsOf(box);
  const { top } = box.getBoundingClientRect();
  const row =
    rows.find((each) => each.getBoundingClientRect().top + each.offsetHeight / 2 >= top) ??
    rows.at(-1);
  pageSession.store.setState({ topLine: row?.dataset['line'] ?? null });
  return anchorAt(box, row);
};

/**
 * Scrolls a listing with the run, unless the reader has scrolled it, points at it or has the focus in it.
 * Their line then stays in place while those above it open and close. Returns the list's props.
 */
export const usePseudocodeAutoScroll = ({
  chosenLine,
  onPoint,
  stepKey,
  topLine,
}: Focus): ComponentProps<'ul'> => {
  const list = useRef<HTMLUListElement>(null);
  const held = useRef<Anchor>(undefined);
  const pointed = useRef<Anchor>(undefined);
  /** Any other position is the reader's doing. */
  const expectedTop = useRef(0);
  const shown = useRef<Partial<Focus>>({});

  const keepPlace = (box: Element): void => {
    const anchor = [pointed.current, held.current].find((each) => each?.row.isConnected);
    const distance = anchor ? (anchorAt(box, anchor.row)?.y ?? 0) - anchor.y : 0;
    // Any assignment would interrupt a smooth scroll.
    if (Math.abs(distance) >= 1) box.scrollTop += distance;
    pointed.current = anchorAt(box, pointed.current?.row);
    held.current = anchorAt(box, held.current?.row);
  };
  const follow = (box: Element): void => {
    const before = shown.current;
    shown.current = { chosenLine, stepKey, topLine };
    const isInUse =
      box.querySelector(':focus-visible, [data-editable]:focus-within') !== null ||
      pointed.current !== undefined;
    if (topLine !== before.topLine && topLine !== held.current?.row.dataset['line']) {
      held.current = anchorAt(
        box,
        openRowsOf(box).find(({ dataset }) => dataset['line'] === topLine),
      );
      // A heading that the reader has just opened is already in view.
      if (held.current && !held.current.row.matches(':hover, :focus-within'))
        box.scrollTop = held.current.y;
    }
    if (chosenLine !== undefined && chosenLine !== before.chosenLine) {
      scrollToLineInBlock(box.querySelector('[data-chosen]'));
      if (topLine !== undefined) held.current = holdAtTop(box);
    } else if (
      topLine === undefined &&
      !isInUse &&
      (stepKey !== before.stepKey || before.topLine !== undefined)
    )
      scrollToLineInBlock(
        FOLLOWED.map((each) => [...box.querySelectorAll(each)].at(-1))
          .find(Boolean)
          ?.closest('li'),
      );
  };
  const adjust = (scroll: (box: Element) => void): void => {
    const box = list.current;
    if (box === null) return;
    const from = box.scrollTop;
    expectedTop.current = Math.min(expectedTop.current, box.scrollHeight - box.clientHeight);
    scroll(box);
    expectedTop.current += box.scrollTop - from;
  };

  useLayoutEffect(() => {
    adjust(keepPlace);
    adjust(follow);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: these functions read only refs
  useEffect(() => {
    const observer = new ResizeObserver(() => adjust(keepPlace));
    // Lines wrap anew when the window or the font changes.
    for (const each of list.current?.children ?? []) observer.observe(each);
    return () => observer.disconnect();
  }, []);

  return {
    ref: list,
    onScroll: ({ currentTarget: box }) => {
      const expected = Math.min(expectedTop.current, box.scrollHeight - box.clientHeight);
      if (Math.abs(box.scrollTop - expected) < 2) return;
      expectedTop.current = box.scrollTop;
      pointed.current = undefined;
      held.current = holdAtTop(box);
    },
    // A lecturer's mouse may merely rest where a slide's listing appears.
    onPointerMove: ({ currentTarget, target }) => {
      const row = target instanceof Element ? target.closest<HTMLElement>('[data-line], li') : null;
      pointed.current = anchorAt(
        currentTarget,
        row ?? pointed.current?.row ?? openRowsOf(currentTarget)[0],
      );
      if (row?.dataset['line']) onPoint(row.dataset['folded'] ? undefined : row.dataset['line']);
    },
    onPointerLeave: () => {
      pointed.current = undefined;
      onPoint(undefined);
    },
  };
};

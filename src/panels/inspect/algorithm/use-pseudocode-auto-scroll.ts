import { type ComponentProps, useEffect, useLayoutEffect, useRef } from 'react';
import { pageSession } from '../../../session/store.ts';
import { scrollToLineInBlock } from './reveal-line.ts';

/**
 * Selectors for the line to keep in view, in order of priority. The listing scrolls to the first selector that matches.
 */
const FOLLOWED = [
  '[data-deciding]',
  '[data-chosen]',
  '[data-changed]',
  '[data-state="ran"]',
  '[data-running]',
];

interface Focus {
  /**
   * The ID of the line that the user has scrolled to. While it is set, the listing stays there instead of following the
   * run.
   */
  readonly topLine: string | undefined;
  readonly chosenLine: string | undefined;
  /** A key that changes whenever the run highlights different lines. */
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

/**
 * Records the first visible line, or else the last line above the view, as the session's `topLine`, which stops the
 * listing from following the run. Returns an anchor for that line.
 */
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
 * Scrolls a pseudocode listing to follow the run, unless the user has scrolled it, is pointing at it or has the focus
 * in it. In those cases the user's line stays still while blocks above it open and close. Returns the props for the
 * list element.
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
  /** The scroll position that this hook last set. Any other position means that the user has scrolled. */
  const expectedTop = useRef(0);
  const shown = useRef<Partial<Focus>>({});

  const keepPlace = (box: Element): void => {
    const anchor = [pointed.current, held.current].find((each) => each?.row.isConnected);
    const distance = anchor ? (anchorAt(box, anchor.row)?.y ?? 0) - anchor.y : 0;
    // Assign `scrollTop` only if needed, because any assignment interrupts a smooth scroll.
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
      // Do not scroll to a row that is hovered or focused. It is a heading that the user has just opened, so it is
      // already in view.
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
    // Use `pointermove` and not `pointerenter`, because a lecturer's mouse may simply be resting where a slide's
    // listing appears.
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

import { type RefObject, useLayoutEffect } from 'react';

/**
 * Returns the stage element from which the user opened the panel, if the panel should take the focus from it. Otherwise
 * returns null.
 */
const findOpener = (): SVGElement | null => {
  const { activeElement, body } = document;
  if (activeElement instanceof SVGElement)
    return activeElement.matches(':focus-visible') ? activeElement : null;
  // On a phone, opening the panel hides the stage, so the opener has already lost the focus by the time the panel's
  // code has loaded. Use the selected node instead.
  return activeElement === body && navigator.userActivation?.hasBeenActive
    ? document.querySelector<SVGElement>(
        '[data-hidden="true"] [data-selected="true"] > [role="button"]',
      )
    : null;
};

/**
 * Moves the focus to a panel that was opened from the stage by keyboard, and returns the focus to the stage when the
 * panel closes.
 */
export const usePanelFocus = (panel: RefObject<HTMLElement | null>): void =>
  useLayoutEffect(() => {
    const { current } = panel;
    const opener = findOpener();
    if (opener === null) return undefined;
    current?.focus({ preventScroll: true });
    return () => {
      // Wait for a microtask, because on a phone the stage stays hidden, and cannot take the focus, until this render
      // has finished.
      if (current?.contains(document.activeElement)) queueMicrotask(() => opener.focus());
    };
  }, [panel]);

/**
 * Moves the focus to the panel's container when another selection replaces this frame. It would otherwise land on
 * the new frame's first button, Crash, and Space would crash a server instead of playing the run.
 */
export const useFocusOnSelectionChange = (frame: RefObject<HTMLElement | null>): void =>
  useLayoutEffect(() => {
    const { current } = frame;
    return () => {
      if (current?.contains(document.activeElement))
        current.parentElement?.focus({ preventScroll: true });
    };
  }, [frame]);

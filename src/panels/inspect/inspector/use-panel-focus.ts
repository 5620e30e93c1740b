import { type RefObject, useLayoutEffect } from 'react';

/** Returns the node on the stage from which the user has opened a panel, if the panel should take the focus from it. */
const findOpener = (): SVGElement | null => {
  const { activeElement, body } = document;
  if (activeElement instanceof SVGElement)
    return activeElement.matches(':focus-visible') ? activeElement : null;
  // On a phone the stage is hidden, and so loses the focus, while the panel's code is still loading.
  return activeElement === body && navigator.userActivation?.hasBeenActive
    ? document.querySelector<SVGElement>(
        '[data-hidden="true"] [data-selected="true"] > [role="button"]',
      )
    : null;
};

/** Gives a panel the focus if a key opened it from the stage, and hands the focus back when it closes. */
export const usePanelFocus = (panel: RefObject<HTMLElement | null>): void =>
  useLayoutEffect(() => {
    const { current } = panel;
    const opener = findOpener();
    if (opener === null) return undefined;
    current?.focus({ preventScroll: true });
    return () => {
      // On a phone, the stage is hidden until this render has finished.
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

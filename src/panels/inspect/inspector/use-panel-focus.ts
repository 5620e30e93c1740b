import { type RefObject, useLayoutEffect } from 'react';

/** Gives a panel the focus if a key opened it from the stage, and hands the focus back when it closes. */
export const usePanelFocus = (panel: RefObject<HTMLElement | null>): void =>
  useLayoutEffect(() => {
    const { current } = panel;
    const opener = document.activeElement;
    if (!(opener instanceof SVGElement) || !opener.matches(':focus-visible')) return undefined;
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
export const useFrameFocus = (frame: RefObject<HTMLElement | null>): void =>
  useLayoutEffect(() => {
    const { current } = frame;
    return () => {
      if (current?.contains(document.activeElement))
        current.parentElement?.focus({ preventScroll: true });
    };
  }, [frame]);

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

/** Passes the focus to the whole panel when another selection replaces a frame. It would otherwise land on Crash, where Space is not Play. */
export const useFrameFocus = (frame: RefObject<HTMLElement | null>): void =>
  useLayoutEffect(() => {
    const { current } = frame;
    return () => {
      if (current?.contains(document.activeElement))
        current.parentElement?.focus({ preventScroll: true });
    };
  }, [frame]);

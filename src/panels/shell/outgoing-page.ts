import { pageSession } from '../../session/store.ts';

const INPUT_EVENTS = ['pointerdown', 'mousedown', 'click', 'keydown', 'beforeinput'] as const;

/**
 * The delay before the page is made `inert`. That removes the focus, which should not happen if the link opens quickly.
 */
const INERT_AFTER_MILLIS = 250;

const ignore = (event: Event): void => {
  // Let input reach the "Still loading" notice, whose button cancels a stalled link.
  if (event.target instanceof Element && event.target.closest('[data-page-status]')) return;
  event.stopImmediatePropagation();
  // Do not cancel key presses, so that the browser's own shortcuts, such as Back, keep working.
  if (event.type !== 'keydown') event.preventDefault();
};

/** Disables a page, with its dialogs and shortcuts. Returns a function that restores it and its focus. */
const disable = (page: HTMLElement): (() => void) => {
  let focused: Element | null = null;
  for (const type of INPUT_EVENTS) window.addEventListener(type, ignore, true);
  const timer = setTimeout(() => {
    focused = document.activeElement;
    page.inert = true;
  }, INERT_AFTER_MILLIS);
  return () => {
    clearTimeout(timer);
    for (const type of INPUT_EVENTS) window.removeEventListener(type, ignore, true);
    page.inert = false;
    if (focused instanceof HTMLElement && document.activeElement === document.body)
      focused.focus({ preventScroll: true });
  };
};

/**
 * Disables a page while a link is opening, because anything that the user did there would be lost. Returns a function
 * that stops watching for links.
 */
export const disablePageWhileLinkOpens = (page: HTMLDivElement): (() => void) => {
  let enable: (() => void) | undefined;
  // Subscribe to the store instead of using an effect. An effect would re-enable the page too late, because the next
  // page takes the focus as it mounts.
  const unsubscribe = pageSession.store.subscribe(({ isOpeningLink, route }, before) => {
    if (isOpeningLink && !before.isOpeningLink) enable ??= disable(page);
    else if (!isOpeningLink || route !== before.route) {
      const restore = enable;
      enable = undefined;
      restore?.();
    }
  });
  return () => {
    unsubscribe();
    enable?.();
  };
};

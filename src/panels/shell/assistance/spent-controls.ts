import { wasLastInputKeyOnControl } from './keep-focus.ts';

/** Matches a disabled control, unless it is only busy and so will work again in a moment. */
const SPENT = '[aria-disabled="true"]:not([aria-busy="true"])';

const NAMED_GROUPS = ':is([role="toolbar"], [role="group"], section)[aria-label], [role="dialog"]';

/** How long to wait before moving the focus, which gives a new result or question time to take it first. */
const WAIT_MILLIS = 100;

/**
 * Returns the element that gets the focus from a disabled control, which is the control's group. A neighbouring button
 * would be unsafe, because one key press too many would activate it.
 */
const restFor = (control: HTMLElement): HTMLElement | null =>
  control.parentElement?.closest<HTMLElement>(NAMED_GROUPS) ?? control.parentElement;

/**
 * Moves the focus off a control that has been disabled by its own key press, such as Heal or the last Undo. The focus
 * goes to the control's group, and Tab continues from the control. Returns a function that stops this.
 */
export const blurDisabledControls = (): (() => void) => {
  const { activeElement } = document;
  let used =
    wasLastInputKeyOnControl() && activeElement instanceof HTMLElement ? activeElement : null;
  let rest: HTMLElement | null = null;
  let timer = 0;
  const leave = (): void => {
    timer = 0;
    if (used === null || used !== document.activeElement || !used.matches(SPENT)) return;
    rest = restFor(used);
    if (rest?.hasAttribute('tabindex') === false) rest.tabIndex = -1;
    rest?.focus({ preventScroll: true });
  };
  const leaveLater = (): void => {
    if (used?.matches(SPENT)) timer ||= window.setTimeout(leave, WAIT_MILLIS);
  };
  leaveLater();
  const observer = new MutationObserver(leaveLater);
  observer.observe(document.body, { subtree: true, attributeFilter: ['aria-disabled'] });
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  window.addEventListener(
    'keydown',
    ({ key, target }) => {
      if (target === rest) {
        if (key === 'Tab') used?.focus({ preventScroll: true });
        return;
      }
      used = key !== 'Tab' && target instanceof HTMLElement ? target : null;
    },
    options,
  );
  window.addEventListener(
    'click',
    // Also track a click with `detail` 0, which is how a screen reader presses a button without a key. Ignore mouse
    // clicks, which need no focus.
    ({ detail, target }) => {
      used = detail === 0 && target instanceof HTMLElement ? target : null;
    },
    options,
  );
  return () => {
    observer.disconnect();
    listening.abort();
    window.clearTimeout(timer);
  };
};

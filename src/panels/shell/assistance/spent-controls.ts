import { wasLastInputKeyOnControl } from './keep-focus.ts';

/** A busy control will work again in a moment. */
const SPENT = '[aria-disabled="true"]:not([aria-busy="true"])';

const NAMED_GROUPS = ':is([role="toolbar"], [role="group"], section)[aria-label], [role="dialog"]';

/** A result or a question gets this long to take the focus first. */
const WAIT_MILLIS = 100;

/** Returns where the focus can rest. A neighbouring button would act on a key that is pressed once too often. */
const restFor = (control: HTMLElement): HTMLElement | null =>
  control.parentElement?.closest<HTMLElement>(NAMED_GROUPS) ?? control.parentElement;

/**
 * Takes the focus off a control that a key has disabled, such as Heal or the last Undo. It rests on the control's
 * group, and Tab goes on from the control. Returns a function that stops this.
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
    // A screen reader presses a button without a key, and a mouse needs no focus.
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

const CONTROLS =
  ':is(button, a[href], input, select, textarea, summary, [tabindex="0"]):not(:disabled, [aria-disabled="true"], [tabindex="-1"], [data-mention])';

/** The containers whose controls belong together. */
const GROUPS =
  'li, fieldset, form, figure, section, [role="toolbar"], [role="group"], [role="dialog"]';

const RESULTS = '[data-takes-focus="always"]';

/** How long to wait before restoring a lost focus, which gives dialogs, menus and forms time to move it themselves. */
const WAIT_MILLIS = 100;

/** Whether the last input was a key, pressed while a control had the focus. */
export const wasLastInputKeyOnControl = (): boolean =>
  document.documentElement.dataset['keyOnControl'] === 'true';

const isShown = (element: HTMLElement): boolean =>
  element.getClientRects().length > 0 && element.closest('[inert]') === null;

const firstShown = (scope: ParentNode, selector: string): HTMLElement | undefined =>
  [...scope.querySelectorAll<HTMLElement>(selector)].find(isShown);

const ancestorsOf = ({ parentElement: parent }: Element): readonly HTMLElement[] =>
  parent === null ? [] : [parent, ...ancestorsOf(parent)];

/**
 * Returns the element that should get the focus after the focused control has been lost. In order of preference: a
 * control in the same group, the page's main button, a question or result, a nearby control, or the page's heading. The
 * result is never a disabled control.
 */
const successorIn = (ancestors: readonly HTMLElement[]): HTMLElement | undefined => {
  const remaining = ancestors.filter(({ isConnected }) => isConnected);
  const controlIn = (scopes: readonly HTMLElement[]) =>
    scopes.map((scope) => firstShown(scope, CONTROLS)).find(Boolean);
  return (
    controlIn(remaining.filter((each) => each.closest(GROUPS) !== null)) ??
    firstShown(document, '[data-main-action]:not(:disabled, [aria-disabled="true"])') ??
    firstShown(document, '[data-takes-focus]') ??
    controlIn(remaining.filter((each) => each.closest('main') !== null)) ??
    firstShown(document, 'main h1') ??
    firstShown(document, 'h1') ??
    firstShown(document, 'main')
  );
};

/**
 * Returns an element marked `data-takes-focus` that has just appeared in response to the focused control, and so should
 * get the focus. Examples are a question after Next, which a second Enter would otherwise skip, and the button that
 * continues after an option is chosen. With the value `always`, the element takes the focus whichever control had it.
 */
const claimantAmong = (records: readonly MutationRecord[]): HTMLElement | undefined => {
  const { activeElement: active } = document;
  const scope = active?.matches('[data-main-action]') ? document : active?.closest('section');
  const claimant = scope?.querySelectorAll<HTMLElement>('[data-takes-focus]') ?? [];
  const isNew = (element: HTMLElement): boolean =>
    records.some(({ addedNodes }) => [...addedNodes].some((node) => node.contains(element)));
  const results = document.querySelectorAll<HTMLElement>(RESULTS);
  return [...results].find((each) => isNew(each) && isShown(each)) ?? [...claimant].find(isNew);
};

/**
 * Moves the focus to a suitable element when the focused control is removed or disabled, where browsers would drop it
 * on the body. It does nothing after mouse or touch input, which needs no focus. Returns a function that stops this.
 */
export const recoverLostFocus = (): (() => void) => {
  let focused: { readonly element: Element; readonly ancestors: readonly HTMLElement[] } | null =
    null;
  let isPointing = false;
  let timer = 0;
  const isLost = (): boolean =>
    !isPointing &&
    focused !== null &&
    (!focused.element.isConnected || focused.element.matches(':disabled'));
  const restore = (): void => {
    timer = 0;
    if (focused === null || !isLost() || !document.activeElement?.matches('body, :disabled'))
      return;
    const successor = successorIn(focused.ancestors);
    if (successor?.matches('h1, main')) successor.tabIndex = -1;
    successor?.focus();
  };
  const restoreLater = (): void => {
    if (isLost()) timer ||= window.setTimeout(restore, WAIT_MILLIS);
  };
  const observer = new MutationObserver((records) => {
    // Claim the focus only if this document already has it, so that an embed does not steal it from the surrounding
    // page.
    if (!isPointing && (focused !== null || document.hasFocus()))
      claimantAmong(records)?.focus({ preventScroll: focused === null });
    restoreLater();
  });
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['disabled'],
  });
  const listening = new AbortController();
  // Listen on the window in the capture phase, because the keys of a presenter's remote control are stopped there.
  const options = { capture: true, signal: listening.signal };
  const noteFocus = (): void => {
    const element = document.activeElement;
    focused =
      element && element !== document.body ? { element, ancestors: ancestorsOf(element) } : null;
  };
  if (document.activeElement === document.body && document.hasFocus())
    firstShown(document, RESULTS)?.focus({ preventScroll: true });
  noteFocus();
  // A key pressed before this code loaded may have removed its control. A detached button represents that control, so
  // that the focus counts as lost and is restored.
  if (wasLastInputKeyOnControl())
    focused ??= { element: document.createElement('button'), ancestors: [] };
  restoreLater();
  window.addEventListener('focusin', noteFocus, options);
  window.addEventListener(
    'pointerdown',
    // A click simulated by a screen reader has zero pressure, and is treated like keyboard input.
    ({ pressure, pointerType }) => {
      isPointing = pressure > 0 || pointerType === 'touch';
    },
    options,
  );
  window.addEventListener(
    'keydown',
    ({ target }) => {
      // Record the focused element when switching from pointer to keyboard, unless it is this key's target: a shortcut
      // may already have removed that control, and its record is needed to restore the focus.
      if (isPointing && target !== focused?.element) noteFocus();
      isPointing = false;
      restoreLater();
    },
    options,
  );
  return () => {
    observer.disconnect();
    listening.abort();
    window.clearTimeout(timer);
  };
};

const CONTROLS =
  ':is(button, a[href], input, select, textarea, summary, [tabindex="0"]):not(:disabled, [aria-disabled="true"], [tabindex="-1"], [data-mention])';

/** The containers whose controls belong together. */
const GROUPS =
  'li, fieldset, form, figure, section, [role="toolbar"], [role="group"], [role="dialog"]';

const RESULTS = '[data-takes-focus="always"]';

/** Dialogs, menus and forms get this long to move the focus themselves. */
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

/** Returns a control of the same group, or else the page's main button, its question or result, a nearby control or its heading. It is never disabled. */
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
 * Returns an element marked `data-takes-focus` that has just appeared in answer to the focused control: a
 * question after Next, which a second Enter would otherwise skip, or the way on after an option. With the value
 * `always`, it answers any control.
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
 * Moves the focus on when the control that has it is removed or disabled, as browsers would drop it on the body.
 * A mouse or a finger needs no focus, so it is left alone after they act. Returns a function that stops this.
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
    // The page around an embed keeps the focus.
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
  // On the window, where a remote's keys stop.
  const options = { capture: true, signal: listening.signal };
  const noteFocus = (): void => {
    const element = document.activeElement;
    focused =
      element && element !== document.body ? { element, ancestors: ancestorsOf(element) } : null;
  };
  if (document.activeElement === document.body && document.hasFocus())
    firstShown(document, RESULTS)?.focus({ preventScroll: true });
  noteFocus();
  // An element outside the page stands for the control that an earlier key removed.
  if (wasLastInputKeyOnControl())
    focused ??= { element: document.createElement('button'), ancestors: [] };
  restoreLater();
  window.addEventListener('focusin', noteFocus, options);
  window.addEventListener(
    'pointerdown',
    // A screen reader's click has no pressure.
    ({ pressure, pointerType }) => {
      isPointing = pressure > 0 || pointerType === 'touch';
    },
    options,
  );
  window.addEventListener(
    'keydown',
    ({ target }) => {
      // A shortcut may already have removed the control that had the focus.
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

const FRAME = '[data-first-frame]';

/** Selects the first frame or the placeholder, one of which is there until the live page renders. */
export const UNTIL_LIVE = `${FRAME}, .first`;

const CONTROLS = 'a, button, input, [data-node], [data-link], [data-tool]';

/** Names a control in a way that is the same in the first frame and in the live page. */
const nameOf = (control: Element): string =>
  ['data-node', 'data-link', 'data-tool', 'aria-label']
    .map((attribute) => control.getAttribute(attribute))
    .find((value) => value !== null) ?? control.textContent;

/** Returns the name of the first frame's control that holds `target`, or null. */
const controlAt = (target: EventTarget | null): string | null => {
  const control = target instanceof Element && target.closest(FRAME) && target.closest(CONTROLS);
  return control ? nameOf(control) : null;
};

/** Returns the element of the live page that takes the named control's events. */
const findControl = (root: Element, name: string | null): HTMLElement | SVGElement | undefined => {
  const control = [...root.querySelectorAll<HTMLElement | SVGElement>(CONTROLS)].find(
    (each) => nameOf(each) === name,
  );
  return control?.querySelector<SVGElement>('[role="button"], .Links-target') ?? control;
};

/** An event, and the name of the control that it was meant for. */
interface Input {
  readonly control: string | null;
  readonly event: Event;
  /** A field's text after the event. */
  readonly text?: string;
}

/** The code of a key that belongs to an input method, such as the Enter that confirms a Japanese word. */
const INPUT_METHOD_CODE = 229;

/** Whether the browser acts on a key by itself, by moving the focus, typing or clicking. */
const isNative = ({ key, keyCode, target, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  key === 'Tab' ||
  keyCode === INPUT_METHOD_CODE ||
  ctrlKey ||
  metaKey ||
  (key !== 'Enter' && target instanceof HTMLInputElement) ||
  (['Enter', ' '].includes(key) && target instanceof HTMLElement && target.matches('a, button'));

const replay = async (root: Element, inputs: readonly Input[]): Promise<void> => {
  const isTyping = document.activeElement instanceof HTMLInputElement;
  // Found beforehand, since an input can rename a control: selecting n2 makes it "Crash n2".
  const targets = inputs.map(({ control }) => findControl(root, control));
  for (const [index, { event, text }] of inputs.entries()) {
    const target = targets[index];
    if (target && text !== undefined) {
      // React ignores a value that is assigned to the element itself.
      Reflect.set(HTMLInputElement.prototype, 'value', text, target);
      target.dispatchEvent(new Event('input', event));
    } else if (event instanceof KeyboardEvent)
      (target ?? document.body).dispatchEvent(new KeyboardEvent('keydown', event));
    else target?.dispatchEvent(new MouseEvent('click', event));
    // The next input must meet the page as this one leaves it. A typist's next key could overtake a timer.
    await new Promise<void>((resolve) => (isTyping ? resolve() : setTimeout(resolve)));
  }
};

/** Gives the live field the caret or selection that the first frame's field had in its typed text. */
const restoreCaret = ({
  defaultValue,
  selectionEnd,
  selectionStart,
  value,
}: HTMLInputElement): void => {
  const live = document.activeElement;
  if (live instanceof HTMLInputElement && live.value === value && value !== defaultValue)
    live.setSelectionRange(selectionStart, selectionEnd);
};

/** Records clicks, keys, typed text and the focus in the first frame, and hands them to the live page that replaces it. */
export const keepEarlyInput = (root: Element): void => {
  const inputs: Input[] = [];
  const recording = new AbortController();
  let focused: string | null = null;
  let pressed: string | null = null;
  let edited: HTMLInputElement | undefined;
  const record = (control: string | null, event: Input['event']): void => {
    inputs.push({ control, event });
    root.querySelector(FRAME)?.setAttribute('data-first-frame', 'pending');
  };
  const on = <Type extends keyof WindowEventMap>(
    type: Type,
    listener: (event: WindowEventMap[Type]) => void,
  ): void => addEventListener(type, listener, { capture: true, signal: recording.signal });
  on('focusin', ({ target }) => {
    focused = controlAt(target);
    if (target instanceof HTMLInputElement) target.select();
  });
  // WebKit places the caret after the focus, which would drop the offer's selection.
  for (const type of ['mousedown', 'mouseup'] as const)
    on(type, (event) => {
      const { target } = event;
      if (!(target instanceof HTMLInputElement) || target.value !== target.defaultValue) return;
      event.preventDefault();
      target.focus();
      target.select();
    });
  on('input', (event) => {
    const { target } = event;
    if (!(target instanceof HTMLInputElement)) return;
    edited = target;
    if (inputs.at(-1)?.text !== undefined) inputs.pop();
    inputs.push({ control: controlAt(target), event, text: target.value });
  });
  on('pointerdown', ({ target }) => {
    pressed = controlAt(target);
  });
  on('pointerup', () => {
    pressed = null;
  });
  on('click', (event) => {
    const control = controlAt(event.target);
    const isLink = event.target instanceof Element && event.target.closest('a') !== null;
    if (control !== null && !isLink) record(control, event);
  });
  on('keydown', (event) => {
    const { target } = event;
    if (!root.querySelector(FRAME) || isNative(event)) return;
    record(controlAt(target), event);
    if (!(target instanceof HTMLInputElement)) return;
    // As on the live page, the next word replaces the one that Enter has sent.
    target.value = target.defaultValue;
    target.select();
  });
  // The input was meant for the home page, and the user has left it.
  on('hashchange', () => inputs.splice(0));
  const observer = new MutationObserver(() => {
    if (root.querySelector(UNTIL_LIVE) !== null) return;
    observer.disconnect();
    recording.abort();
    if (root.querySelector('.Stage-scene') === null) return;
    findControl(root, focused)?.focus();
    void replay(root, inputs).then(() => edited && restoreCaret(edited));
    // A mouse button that went down on the first frame makes no click on the live page. A finger does.
    const finishPress = (event: PointerEvent): void => {
      const released = event.target instanceof Element && event.target.closest(CONTROLS);
      if (event.pointerType === 'mouse' && released && nameOf(released) === pressed)
        void replay(root, [{ control: pressed, event }]);
    };
    if (pressed !== null) addEventListener('pointerup', finishPress, { capture: true, once: true });
  });
  observer.observe(root, { childList: true });
};

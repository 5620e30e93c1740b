import { useEffect } from 'react';
import { pageSession } from '../../session/store.ts';
import { trackPending } from '../../ui/pending.ts';
import { whenIdle } from '../../ui/when-idle.ts';

/**
 * Records two facts in attributes of the root element. `data-focus-by` says whether the focus came from the pointer or
 * from Tab, which `:focus-visible` cannot tell once another key is pressed. `data-key-on-control` says whether the last
 * input was a key pressed on a control, which may lose the focus before `keep-focus.ts` has loaded.
 */
const noteFocus = (event: Event): void => {
  const { dataset } = document.documentElement;
  dataset['keyOnControl'] = `${event instanceof KeyboardEvent && event.target !== document.body}`;
  if (event instanceof KeyboardEvent) {
    if (event.key === 'Tab') dataset['focusBy'] = 'keys';
  } else dataset['focusBy'] = 'pointer';
};

/** Installs the keyboard shortcuts. Keys pressed before their handlers load are queued. */
const listenToKeys = (): (() => void) => {
  const early: KeyboardEvent[] = [];
  let handle = (event: KeyboardEvent): void => {
    early.push(event);
    void loadHandlers();
  };
  let capture: typeof handle | undefined;
  const loadHandlers = async (): Promise<void> => {
    ({ handleKey: handle, handleKeyInCapturePhase: capture } = await import(
      '../../session/keyboard/handle-key.ts'
    ));
    for (const event of early.splice(0)) handle(event);
  };
  const onKeyDown = (event: KeyboardEvent): void => handle(event);
  const onCapture = (event: KeyboardEvent): void => capture?.(event);
  window.addEventListener('keydown', onCapture, true);
  window.addEventListener('keydown', onKeyDown);
  window.addEventListener('keydown', noteFocus, true);
  window.addEventListener('pointerdown', noteFocus);
  // The key handlers are bundled with the simulator's tools. A page without a run loads them only when idle, so that it
  // does not wait for them.
  void trackPending(
    pageSession.store.getState().run === null ? whenIdle().then(loadHandlers) : loadHandlers(),
  );
  return () => {
    window.removeEventListener('keydown', onCapture, true);
    window.removeEventListener('keydown', onKeyDown);
    window.removeEventListener('keydown', noteFocus, true);
    window.removeEventListener('pointerdown', noteFocus);
  };
};

/** Keeps the keyboard shortcuts installed. */
export const useKeyboardShortcuts = (): void => useEffect(listenToKeys, []);

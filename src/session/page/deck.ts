import type { RevealJsDeck } from './controls.ts';

/** Steers the reveal.js deck in a window through its postMessage API. */
export const createRevealJsDeck = (outside: Window): RevealJsDeck => {
  const call = (method: string): void => {
    outside.postMessage(JSON.stringify({ method }), '*');
    // Give the focus back to the deck. A frame keeps the focus even on a hidden slide, and would go on receiving the
    // remote control's keys.
    if (document.hasFocus()) outside.focus();
  };
  return {
    leave: (direction) => call(direction === 'next' ? 'next' : 'prev'),
    blank: () => call('togglePause'),
  };
};

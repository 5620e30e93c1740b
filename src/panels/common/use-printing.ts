import { useEffect, useState } from 'react';
import { latinKeyOf } from '../../session/keyboard/latin-key.ts';

/** Returns whether every animation in an element has ended, other than those that never do. */
export const haveAnimationsEnded = (element: Element): boolean =>
  element
    .getAnimations({ subtree: true })
    .every(
      ({ effect, playState }) =>
        playState !== 'running' || effect?.getTiming().iterations === Number.POSITIVE_INFINITY,
    );

/**
 * How many frames to wait before printing. A picture first measures itself, and draws its messages only in the
 * following frames.
 */
const SETTLING_FRAMES = 10;

/**
 * Returns the state of preparing figures for print, and a function that starts it. The browser's print dialog opens
 * once `isDrawn` has been true for several frames. Ctrl+P starts the same process.
 */
export const usePrinting = (
  isDrawn: () => boolean,
): readonly [state: 'no' | 'drawing' | 'drawn', start: () => void] => {
  const [state, setState] = useState<'no' | 'drawing' | 'drawn'>('no');
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (latinKeyOf(event) !== 'p' || !(event.ctrlKey || event.metaKey) || event.altKey) return;
      event.preventDefault();
      setState('drawing');
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  useEffect(() => {
    if (state !== 'drawing') return;
    let frame = 0;
    const check = (drawnFrames: number): void => {
      frame = requestAnimationFrame(() => {
        if (drawnFrames < SETTLING_FRAMES)
          return check(document.fonts.status === 'loaded' && isDrawn() ? drawnFrames + 1 : 0);
        setState('drawn');
        print();
      });
    };
    check(0);
    return () => cancelAnimationFrame(frame);
  }, [state, isDrawn]);
  return [state, () => setState('drawing')];
};

import { type DOMAttributes, useRef } from 'react';
import { useContextSession } from '../../../session/store.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';

/** A pointer that moves less than this has clicked. */
export const DRAG_THRESHOLD_PIXELS = 4;

/** Returns the timeline's handlers that let a drag begin on a mark, which covers the slider. */
export const useTimelineMarkDrag = (
  microsAt: (share: number) => number,
): DOMAttributes<HTMLElement> => {
  const session = useContextSession();
  const press = useRef<{ readonly x: number; isDrag: boolean } | null>(null);
  const release = (): void => {
    if (press.current?.isDrag) session.endScrub();
    press.current = null;
  };
  return {
    onPointerDown({ clientX, target }) {
      press.current = target instanceof HTMLInputElement ? null : { x: clientX, isDrag: false };
    },
    onPointerMove({ buttons, clientX, currentTarget, pointerId }) {
      const start = press.current;
      if (start === null || buttons !== 1) return;
      if (!start.isDrag) {
        if (Math.abs(clientX - start.x) < DRAG_THRESHOLD_PIXELS) return;
        start.isDrag = true;
        // The mark may disappear, and must not get the click.
        currentTarget.setPointerCapture(pointerId);
        session.beginScrub();
      }
      const { left, width } = currentTarget.getBoundingClientRect();
      session.scrubTo(microsAt(clamp((clientX - left) / width, 0, 1)));
    },
    onPointerUp: release,
    onPointerCancel: release,
  };
};

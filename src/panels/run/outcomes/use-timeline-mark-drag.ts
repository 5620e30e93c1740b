import { type DOMAttributes, useRef } from 'react';
import { useContextSession } from '../../../session/store.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';

/** The distance that a pointer must move for a press to count as a drag instead of a click. */
export const DRAG_THRESHOLD_PIXELS = 4;

/**
 * Returns pointer handlers for the timeline that let a scrub start on one of its marks (the dots for outcomes). A mark
 * covers the slider, so the slider would not get that drag itself.
 */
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
        // Capture the pointer on the timeline, because the mark may disappear during the drag and must not receive a
        // click at its end.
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

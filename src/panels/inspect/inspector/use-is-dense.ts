import { type RefObject, useLayoutEffect, useState } from 'react';

/** The height of the header, and of a foot that may appear later, in multiples of the font size. */
const RESERVED_EMS = 6.5;

/** Returns whether a panel's rows must close up to fit. They then stay so, lest they jump to and fro. */
export const useIsDense = (
  frame: RefObject<HTMLElement | null>,
  content: RefObject<HTMLElement | null>,
): boolean => {
  const [isDense, setIsDense] = useState(false);
  useLayoutEffect(() => {
    const [outer, inner] = [frame.current, content.current];
    if (isDense || outer === null || inner === null) return undefined;
    const measure = (): void => {
      const reservedPixels = RESERVED_EMS * Number.parseFloat(getComputedStyle(outer).fontSize);
      if (inner.offsetHeight + reservedPixels > outer.clientHeight) setIsDense(true);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(outer);
    observer.observe(inner);
    return () => observer.disconnect();
  }, [content, frame, isDense]);
  return isDense;
};

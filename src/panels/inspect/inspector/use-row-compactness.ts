import { type RefObject, useLayoutEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/**
 * The height reserved for the panel's header, and for a footer that may appear later, in multiples of the font size.
 */
export const HEADER_AND_FOOTER_EMS = 5.5;

type Density = 'roomy' | 'dense' | 'densest';

/**
 * Returns how tightly a panel's rows must be packed for its content to fit. The density only increases until the panel
 * is resized, so that the rows do not jump back and forth.
 */
export const useRowCompactness = (
  frame: RefObject<HTMLElement | null>,
  content: RefObject<HTMLElement | null>,
): Density => {
  const [density, setDensity] = useState<Density>('roomy');
  useLayoutEffect(() => {
    const [outer, inner] = [frame.current, content.current];
    if (outer === null || inner === null) return undefined;
    const { clientHeight, clientWidth } = outer;
    let isMounted = true;
    const measure = (): void => {
      const reservedPixels =
        HEADER_AND_FOOTER_EMS * Number.parseFloat(getComputedStyle(outer).fontSize);
      // The step card expands to fill the free space, so it reports in this attribute how much of its height it could
      // give back to other rows.
      const sparePixels = Number(inner.dataset['sparePixels'] ?? 0);
      const isResized = outer.clientHeight !== clientHeight || outer.clientWidth !== clientWidth;
      if (isResized && density !== 'roomy') setDensity('roomy');
      else if (inner.offsetHeight - sparePixels + reservedPixels > outer.clientHeight)
        setDensity(density === 'roomy' ? 'dense' : 'densest');
    };
    // Measure in a microtask, which runs after long lists have collapsed in their own layout effects, but still before
    // the paint.
    queueMicrotask(() => isMounted && flushSync(measure));
    const observer = new ResizeObserver(measure);
    observer.observe(outer);
    observer.observe(inner);
    return () => {
      isMounted = false;
      observer.disconnect();
    };
  }, [content, frame, density]);
  return density;
};

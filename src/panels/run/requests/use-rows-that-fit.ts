import { useCallback, useState } from 'react';

/** Returns how many rows fit below the heading of the table in an element, and the ref that measures it. */
export const useRowsThatFit = () => {
  const [rowCount, setRowCount] = useState(Number.POSITIVE_INFINITY);
  const observe = useCallback((element: HTMLDivElement) => {
    const observer = new ResizeObserver(([entry]) => {
      // The style sheet gives the element a row's height as its line height.
      const rowPixels = Number.parseFloat(getComputedStyle(element).lineHeight);
      if (entry && rowPixels > 0)
        setRowCount(Math.floor((entry.contentRect.height + 1) / rowPixels) - 1);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [rowCount, observe] as const;
};

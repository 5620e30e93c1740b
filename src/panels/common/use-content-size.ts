import { useCallback, useState } from 'react';
import type { FigureSize } from '../../figures/shapes.ts';

/** Returns the size that fits into an element without scrolling, null until it is measured, and the ref that measures it. */
export const useContentSize = () => {
  const [size, setSize] = useState<FigureSize | null>(null);
  const observe = useCallback((element: HTMLDivElement) => {
    const observer = new ResizeObserver(() =>
      setSize({ width: element.clientWidth - 1, height: element.clientHeight - 1 }),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [size, observe] as const;
};

import { useCallback, useState } from 'react';
import type { FigureSize } from '../../figures/shapes.ts';

/**
 * Returns the largest size that fits in an element without scrolling (null until it has been measured), and the ref to
 * attach to that element.
 */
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

import { useCallback, useEffect, useRef, useState } from 'react';
import type { PrintoutPage } from './printout.ts';

/**
 * The number of frames without any change after which the pages count as drawn. Sizes are measured, and effects run, a
 * few frames after the change that causes them.
 */
const QUIET_FRAMES = 8;

/**
 * Adds one page in each frame, and then draws their paused sessions until the pictures in `container` are complete:
 * every run has reached its time, all code has loaded, and nothing changes any more. `onLoad` is for `LoadListener`.
 */
export const useIncrementallyDrawnPages = (pages: readonly PrintoutPage[]) => {
  const container = useRef<HTMLDivElement>(null);
  const loads = useRef(0);
  const [drawnCount, setDrawnCount] = useState(0);
  const [isDrawn, setDrawn] = useState(false);
  const onLoad = useCallback((load: Promise<unknown>): void => {
    loads.current += 1;
    void load.finally(() => {
      loads.current -= 1;
    });
  }, []);
  useEffect(() => {
    if (drawnCount < pages.length) {
      const request = requestAnimationFrame(() => setDrawnCount(drawnCount + 1));
      return () => cancelAnimationFrame(request);
    }
    const views = pages.flatMap(({ sides }) => sides.map(({ view }) => view));
    let markup = '';
    let quietFrames = 0;
    const draw = (): void => {
      for (const view of views) view.frame(0);
      const before = markup;
      markup = container.current?.innerHTML ?? '';
      const isBusy =
        loads.current > 0 ||
        markup !== before ||
        container.current?.querySelector('[data-loading]') !== null ||
        views.some(({ store }) => store.getState().pendingSeek !== null);
      quietFrames = isBusy ? 0 : quietFrames + 1;
      if (quietFrames < QUIET_FRAMES) request = requestAnimationFrame(draw);
      else setDrawn(true);
    };
    let request = requestAnimationFrame(draw);
    return () => cancelAnimationFrame(request);
  }, [drawnCount, pages]);
  return { container, drawnCount, isDrawn, onLoad };
};

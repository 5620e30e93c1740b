import { useLayoutEffect, useState } from 'react';
import { usePending } from '../../../ui/pending.ts';

/**
 * What each frame adds to a server's panel while it opens. In one task, the first render and the layouts that fit
 * it would stop the stage on a slow device. The density settles in a frame of its own, and only then is the body shown.
 */
export const OPENING = { header: 0, variables: 1, step: 2, density: 3, shown: 4 } as const;

/** Returns how far the panel has opened since this component mounted. */
export const useOpening = (isGradual: boolean): number => {
  const [opening, setOpening] = useState<number>(isGradual ? OPENING.header : OPENING.shown);
  usePending(opening < OPENING.shown);
  useLayoutEffect(() => {
    if (opening === OPENING.shown) return undefined;
    // React renders this in a task after the frame. On a busy page, a passive effect would miss that frame.
    const frame = requestAnimationFrame(() => setOpening(opening + 1));
    return () => cancelAnimationFrame(frame);
  }, [opening]);
  return opening;
};

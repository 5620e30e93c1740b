import { useLayoutEffect, useMemo, useState } from 'react';
import { findOneSidedStop, tourOf } from '../../../narration/pairs.ts';
import { partnerOf } from '../../../session/branches/branches.ts';
import { useSession } from '../../../session/store.ts';

/** Returns the tab of the cluster that a narrow window shows, and its setter. It turns to the one that a new caption describes. */
export const useShownSide = (): readonly [string, (side: string) => void] => {
  const partner = useSession(({ tree }) => partnerOf(tree));
  const [shown, setShown] = useState(partner?.isInFront ? '1' : '0');
  const tour = useMemo(() => tourOf(partner), [partner]);
  const stop = useSession(({ run }) => findOneSidedStop(tour, run?.nowMicros ?? 0));
  useLayoutEffect(() => {
    if (stop) setShown(`${stop.side}`);
  }, [stop]);
  return [shown, setShown];
};

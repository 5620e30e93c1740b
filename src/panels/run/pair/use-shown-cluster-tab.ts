import { useLayoutEffect, useMemo, useState } from 'react';
import { findStopAboutOneCluster, preparedPairTourOf } from '../../../narration/pairs.ts';
import { secondClusterOf } from '../../../session/branches/branches.ts';
import { useSession } from '../../../session/store.ts';

/**
 * Returns which cluster of a pair a narrow window shows ('0' or '1'), and a setter. It switches automatically when a
 * new caption describes only one of the clusters.
 */
export const useShownClusterTab = (): readonly [string, (side: string) => void] => {
  const secondCluster = useSession(({ tree }) => secondClusterOf(tree));
  const [shown, setShown] = useState(secondCluster?.isInFront ? '1' : '0');
  const tour = useMemo(() => preparedPairTourOf(secondCluster), [secondCluster]);
  const stop = useSession(({ run }) => findStopAboutOneCluster(tour, run?.nowMicros ?? 0));
  useLayoutEffect(() => {
    if (stop) setShown(`${stop.side}`);
  }, [stop]);
  return [shown, setShown];
};

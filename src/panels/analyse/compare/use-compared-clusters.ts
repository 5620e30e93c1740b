import { useCallback, useState } from 'react';
import type { ComparisonView } from '../../../compare/table/address.ts';
import { useAsync } from '../../common/use-async.ts';
import { type ComparedClustersState, openComparedClusters } from './open-clusters.ts';

/**
 * Opens the clusters of a comparison, and opens them again after each action of the user. `undo` is null until the user
 * has acted.
 */
export const useComparedClusters = (shown: ComparisonView) => {
  // The key leaves out the results table's seeds, so that changing them does not restart the clusters.
  const key = JSON.stringify({ ...shown, order: { ...shown.order, seeds: null } });
  const [history, setHistory] = useState<{ key: string; views: readonly ComparedClustersState[] }>({
    key,
    views: [shown],
  });
  if (history.key !== key) setHistory({ key, views: [shown] });
  const view = history.views.at(-1) ?? shown;
  const {
    latest: clusters,
    error,
    isStale,
  } = useAsync(
    useCallback(
      (signal) =>
        openComparedClusters(
          view,
          (before, after) =>
            setHistory((now) => ({ ...now, views: [...now.views.slice(0, -1), before, after] })),
          signal,
        ),
      [view],
    ),
  );
  const undo = (): void => setHistory({ key, views: history.views.slice(0, -1) });
  const viewNow = (): ComparisonView => ({
    ...(isStale || clusters === undefined ? view : clusters.viewNow()),
    order: shown.order,
  });
  return { clusters, isStale, error, viewNow, undo: history.views.length > 1 ? undo : null };
};

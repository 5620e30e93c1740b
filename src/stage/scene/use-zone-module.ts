import { useContext, useEffect } from 'react';
import { createGlobalStore } from '../../runtime/stores.ts';
import { LoadListener } from '../../ui/lazy-component.tsx';
import { usePending } from '../../ui/pending.ts';
import { useStageViewModel } from '../use-stage.ts';

/** The code that only a partition or a hash ring needs. */
export type LazyZoneModule = typeof import('../partition-extras.ts');

/**
 * The loaded code: undefined while it loads, and null if it failed to load. The store is global, so that a stage that
 * opens later draws its partition from its first frame.
 */
const useLoadedZones = createGlobalStore<LazyZoneModule | null | undefined>(() => undefined);

const keepZones = (code: LazyZoneModule): void => useLoadedZones.setState(code, true);

const giveUp = (error: unknown): void => {
  useLoadedZones.setState((code) => code ?? null, true);
  reportError(error);
};

/** Loads the code for partitions and rings. If that fails, the stage still shows every cut link. */
export const loadZoneModule = (): Promise<void> =>
  import('../partition-extras.ts').then(keepZones, giveUp);

/**
 * Returns the functions that compute partition zones. They load after the simulator, and the
 * result is null until then.
 */
export const useZoneModule = (): LazyZoneModule | null => {
  const loaded = useLoadedZones();
  const onLoad = useContext(LoadListener);
  useEffect(() => {
    onLoad(loadZoneModule());
  }, [onLoad]);
  return loaded ?? null;
};

/** Returns true while some links are cut but the code that lays out a partition's sides is still loading. */
export const useIsLoadingPartitionLayout = (): boolean => {
  useZoneModule();
  const isLoading = useLoadedZones((code) => code === undefined);
  const awaitsSides = useStageViewModel(({ cuts }) => isLoading && cuts.size > 0) === true;
  usePending(awaitsSides);
  return awaitsSides;
};

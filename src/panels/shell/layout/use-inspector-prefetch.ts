import { useCallback } from 'react';
import { useSession } from '../../../session/store.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { standalone } from '../../../standalone/page.ts';
import { mayBeMetered } from '../../../ui/metered.ts';
import { whenSettled } from '../../../ui/when-idle.ts';
import { useAsync } from '../../common/use-async.ts';
import { LazyInspector } from './InspectorSlot.tsx';

const prefetch = async (protocol: Protocol | undefined, signal: AbortSignal): Promise<void> => {
  if (protocol === undefined || standalone) return;
  await whenSettled();
  if (signal.aborted || mayBeMetered()) return;
  // Ignore failed downloads here, because the panel reports them when it opens.
  await Promise.allSettled([
    LazyInspector.preload(),
    import('../../inspect/inspector/Inspector.tsx').then(({ loadPanelData }) =>
      loadPanelData(protocol),
    ),
  ]);
};

/**
 * Prefetches the code and data of a server's panel once the page has settled, in layouts where a single click opens
 * that panel. Otherwise the click would wait for two downloads in sequence.
 */
export const useInspectorPrefetch = (): void => {
  const protocol = useSession(({ inspectorPlace, route, run }) =>
    inspectorPlace === 'column' && route.kind === 'run' ? run?.protocol : undefined,
  );
  useAsync(
    useCallback((signal) => prefetch(protocol, signal), [protocol]),
    'prefetching',
  );
};

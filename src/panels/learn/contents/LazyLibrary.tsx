import { type ComponentType, useCallback } from 'react';
import { useSession } from '../../../session/store.ts';
import { mayBeMetered } from '../../../ui/metered.ts';
import { whenSettled } from '../../../ui/when-idle.ts';
import { useAsync } from '../../common/use-async.ts';

const loadLibrary = async (): Promise<ComponentType> => (await import('./Library.tsx')).Library;

/**
 * Renders the library while it is open, and prefetches it when idle unless downloads may be metered.
 * React's `lazy` would delay even prefetched code by about 300 ms.
 */
export const LazyLibrary = () => {
  const isOpen = useSession((state) => state.dialog === 'scenarios');
  const { latest: Library, error } = useAsync(
    useCallback(async () => {
      if (isOpen) return loadLibrary();
      await whenSettled();
      if (mayBeMetered()) return undefined;
      // A failed prefetch is retried on opening, and only that failure is shown.
      return loadLibrary().catch(() => undefined);
    }, [isOpen]),
    isOpen ? 'pending' : 'prefetching',
  );
  if (error !== undefined) throw new Error(error);
  return isOpen && Library ? <Library /> : null;
};

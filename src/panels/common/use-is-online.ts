import { useCallback, useSyncExternalStore } from 'react';
import { useAsync } from './use-async.ts';

const subscribe = (listener: () => void): (() => void) => {
  for (const type of ['online', 'offline']) window.addEventListener(type, listener);
  return () => {
    for (const type of ['online', 'offline']) window.removeEventListener(type, listener);
  };
};

/**
 * Returns whether the site's host can be reached. It sends a request instead of trusting `navigator.onLine`, because a
 * host on this computer is reachable without a network.
 */
export const useIsOnline = (): boolean => {
  const hasNetwork = useSyncExternalStore(subscribe, () => navigator.onLine);
  const { latest = true } = useAsync(
    useCallback(
      async () =>
        // Skip the request if there is a network and no service worker, because the page itself must then have just
        // come from the host.
        (hasNetwork && !navigator.serviceWorker?.controller) ||
        fetch('index.html', { method: 'HEAD', cache: 'no-store' }).then(
          () => true,
          () => false,
        ),
      [hasNetwork],
    ),
  );
  return latest;
};

import { createRoot } from 'react-dom/client';
import { createStore } from 'zustand';
import { importBundle } from '../../../sandbox/native/register.ts';
import type { CustomSite, ServedProtocolStatus } from '../../../sandbox/native/site.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { CustomProtocolError } from './CustomProtocolError.tsx';

const POLL_INTERVAL_MILLIS = 500;

/** Fetches the status of the `quorate serve` server. Returns null while that server is stopped. */
const fetchStatus = (url: string): Promise<ServedProtocolStatus | null> =>
  fetch(url)
    .then((response) => response.json())
    .catch(() => null);

/**
 * Reloads the page when the user's protocol has been rebuilt, and shows any build error. It polls instead of keeping a
 * stream open, because a browser allows only six open streams per server and students open many tabs.
 */
const reloadOnSave = async (
  statusUrl: string,
  loadedUrl: string,
  showError: (error: string | null) => void,
): Promise<void> => {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MILLIS));
    const status = document.hidden ? null : await fetchStatus(statusUrl);
    if (status === null) continue;
    if (!loadedUrl.endsWith(status.url)) return location.reload();
    showError(status.error && `${status.error}\n\nThe last working version is still running.`);
  }
};

/** Registers a site's custom protocols and shows their errors. Under `quorate serve`, reloads when they change. */
export const startCustomProtocols = async ({
  statusUrl,
  url,
}: CustomSite): Promise<readonly Protocol[]> => {
  const store = createStore<string | null>(() => null);
  createRoot(document.body.appendChild(document.createElement('div'))).render(
    <CustomProtocolError store={store} />,
  );
  const protocols = await importBundle(url).catch((error: unknown) => {
    store.setState(`This site's custom protocols failed to load.\n${error}`);
    return [];
  });
  const loadError = store.getState();
  if (statusUrl !== undefined)
    void reloadOnSave(statusUrl, url, (error) => store.setState(error ?? loadError));
  return protocols;
};

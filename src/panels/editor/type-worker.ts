/* The type checker's worker. It is large, so the service worker does not download it in advance. */
import { exposeHandlers } from '../../workers/connection.ts';
import { createTypeChecker } from './type-checker.ts';

/** Stores this script, in place of an earlier version, where the service worker finds it offline. */
const keepOffline = async (): Promise<void> => {
  const { href } = self.location;
  const cache = await caches.open(`quorate-type-checker ${new URL('.', href).pathname}`);
  if ((await cache.match(href)) !== undefined) return;
  const response = await fetch(href);
  if (!response.ok || !response.headers.get('content-type')?.includes('script')) return;
  for (const earlier of await cache.keys()) await cache.delete(earlier);
  await cache.put(href, response);
};

exposeHandlers(createTypeChecker(self.name === 'kit' ? 'kit' : 'lab'), self);
// Plain http has no caches, and storage can be full. Type checking then needs the network.
keepOffline().catch(() => {});

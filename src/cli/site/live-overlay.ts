import { statSync } from 'node:fs';
import type { ServedProtocolStatus } from '../../sandbox/native/site.ts';
import { loadCustomProtocols } from '../custom/load.ts';
import { authorWarnings, formatWarnings } from '../custom/warnings.ts';
import type { Terminal } from '../terminal.ts';
import { createOverlay } from './files.ts';
import type { Middleware } from './static-server.mjs';

const STATUS_URL = 'protocol-status.json';

const changeTime = (path: string): number | undefined =>
  statSync(path, { throwIfNoEntry: false })?.ctimeMs;

const compile = async (files: readonly string[], writeError: Terminal['writeError']) => {
  const sources = new Map<string, number | undefined>();
  const custom = await loadCustomProtocols(files, (path) => sources.set(path, changeTime(path)));
  if (custom === null) throw new Error('There are no protocol files to serve.');
  for (const protocol of custom.protocols)
    writeError(formatWarnings(await authorWarnings(protocol)));
  const isStale = (): boolean => [...sources].some(([path, time]) => changeTime(path) !== time);
  return { ...(await createOverlay(custom, STATUS_URL)), isStale };
};

/**
 * Returns middleware that serves custom protocols, keeping the last working version while a file is broken.
 * Requests trigger the check for changes: unlike a watcher, that also works when an editor replaces the file.
 */
export const liveOverlay = async (
  files: readonly string[],
  { write, writeError }: Terminal,
): Promise<Middleware> => {
  let current = await compile(files, writeError);
  let error: string | null = null;
  let refreshing: Promise<void> | null = null;
  // A page that is still loading may ask for the script of the version before.
  let previous = current;

  const refresh = async (): Promise<void> => {
    try {
      if (!current.isStale()) return;
      [previous, current] = [current, await compile(files, writeError)];
      error = null;
      write(`Reloaded ${files.join(', ')}.\n`);
    } catch (failure) {
      const message = failure instanceof Error ? failure.message : String(failure);
      if (message !== error) writeError(`${message}\n`);
      error = message;
    }
  };

  return async (request, response, next) => {
    const path = request.url?.slice(1).replace(/\?.*/, '') || 'index.html';
    const send = (type: string, body: string | Uint8Array): void =>
      void response
        .writeHead(200, { 'content-type': `${type}; charset=utf-8`, 'cache-control': 'no-store' })
        .end(body);
    if (path === STATUS_URL || path === 'index.html') {
      refreshing ??= refresh().finally(() => {
        refreshing = null;
      });
      await refreshing;
    }
    const content = current.files.get(path) ?? previous.files.get(path);
    if (path === STATUS_URL)
      send(
        'application/json',
        JSON.stringify({ url: current.url, error } satisfies ServedProtocolStatus),
      );
    else if (content === undefined) next();
    else send(path === 'index.html' ? 'text/html' : 'text/javascript', content);
  };
};

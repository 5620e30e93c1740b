import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test as base } from './jitter.ts';

export const buildFolder = fileURLToPath(new URL('../dist', import.meta.url));

const TYPES = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.txt': 'text/plain',
  '.wasm': 'application/wasm',
  '.json': 'application/json',
};

const startHost = async () => {
  const files = new Map<string, Buffer | string>();
  for (const name of readdirSync(buildFolder, { recursive: true, encoding: 'utf8' })) {
    const path = join(buildFolder, name);
    if (statSync(path).isFile()) files.set(name.replaceAll('\\', '/'), readFileSync(path));
  }
  let scriptsReleased = Promise.resolve();
  const server = createServer(async (request, response) => {
    const asked = request.url!.replace(/^\/course\d*\/|\?.*/g, '') || 'index.html';
    const isPage = request.headers.accept?.includes('text/html');
    const name = isPage && !files.has(asked) ? '404.html' : asked;
    if (name.endsWith('.js')) await scriptsReleased;
    response.writeHead(files.has(asked) ? 200 : 404, {
      'content-type': TYPES[extname(name)] ?? 'application/octet-stream',
    });
    // A remote host's page arrives after the deck around it has started.
    setTimeout(() => response.end(files.get(name)), name === 'index.html' ? 300 : 0);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    files,
    server,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/course/`,
    /** Holds back every script, in any browser. Returns the function that lets them load. */
    holdScripts() {
      let release = (): void => {};
      scriptsReleased = new Promise((resolve) => {
        release = resolve;
      });
      return release;
    },
    /** Gives every hashed script a new name and deletes the old one, as a new build does. */
    redeploy() {
      const rename = (text) => text.replace(/(-[\w-]{7,8})\.js\b/g, '$1.v2.js');
      for (const [name, content] of [...files].filter(([each]) => /\.(js|html)$/.test(each))) {
        files.delete(name);
        files.set(rename(name), rename(String(content)));
      }
      const hashOf = (name) => createHash('sha256').update(files.get(name)!).digest('base64');
      files.set(
        'sw.js',
        String(files.get('sw.js')).replace(
          /("url":"([^"]+)"[^}]*sha256-)[^"]+/g,
          (_, start, name) => start + hashOf(name),
        ),
      );
    },
  };
};

export type Host = Awaited<ReturnType<typeof startHost>>;

/** Adds a static host whose files a test can change, with the build in a course's folder, which may end in any number. */
export const test = base.extend<{ host: Host }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires the pattern
  host: async ({}, use) => {
    const host = await startHost();
    await use(host);
    host.server.closeAllConnections();
    host.server.close();
  },
});

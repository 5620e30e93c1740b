/**
 * Serves the build for the end-to-end tests on the given port. It uses a nested path, to show that
 * the page works in any folder of any host, and only gzip, in which the manual states its sizes.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { serveFolder } from '../../cli/site/static-server.mjs';
import { root, runMain, ToolingError } from './process.mjs';

/**
 * Compresses each script once, since every test downloads dozens. A script's name contains its hash.
 * @param {string} folder
 * @returns {import('../../cli/site/static-server.mjs').Middleware}
 */
const cacheScripts = (folder) => {
  /** @type {Map<string, Buffer>} */
  const bodies = new Map();
  return ({ url = '', headers }, response, next) => {
    const file = join(folder, url);
    const isScript = /^\/assets\/[\w-]+\.js$/.test(url) && existsSync(file);
    if (!isScript || !headers['accept-encoding']?.includes('gzip')) return next();
    if (headers['if-none-match'] !== undefined) return response.writeHead(304).end();
    const body = bodies.get(url) ?? gzipSync(readFileSync(file));
    bodies.set(url, body);
    response.writeHead(200, {
      'content-type': 'text/javascript',
      'content-encoding': 'gzip',
      'cache-control': 'no-cache',
      etag: '"1"',
    });
    return response.end(body);
  };
};

await runMain(async () => {
  const port = Number(process.argv[2]);
  const base = process.argv[3];
  if (!Number.isInteger(port) || base === undefined) {
    throw new ToolingError('Usage: node serve.mjs <port> <base address>');
  }
  const folder = join(root, 'dist');
  const middleware = cacheScripts(folder);
  const { url } = await serveFolder({
    folder,
    port,
    base,
    exactPort: true,
    brotli: false,
    middleware,
  });
  console.log(`Serving the build at ${url}`);
});

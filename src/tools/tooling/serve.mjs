/**
 * Serves the build for the end-to-end tests on the given port. It uses a nested path, to show that
 * the page works in any folder of any host.
 */
import { join } from 'node:path';
import { serveFolder } from '../../cli/site/static-server.mjs';
import { root, runMain, ToolingError } from './process.mjs';

await runMain(async () => {
  const port = Number(process.argv[2]);
  const base = process.argv[3];
  if (!Number.isInteger(port) || base === undefined) {
    throw new ToolingError('Usage: node serve.mjs <port> <base address>');
  }
  const { url } = await serveFolder({ folder: join(root, 'dist'), port, base, exactPort: true });
  console.log(`Serving the build at ${url}`);
});

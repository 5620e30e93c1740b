/**
 * A Vite plugin that builds the service worker with the list of files that the page needs offline.
 */

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'rolldown';
import { listFiles } from '../../cli/site/freshness.mjs';
import { isPlainFile } from '../../scenario/links/plain-paths.ts';
import { root } from './process.mjs';

const PRECACHED =
  /\.(html|js|css|wasm|woff2|svg|webmanifest)$|^icons\/[^/]+\.png$|^(standalone\.json|notices\.txt)$/;

/** Not every visitor needs these. The type checker and Python store themselves when they are first used. */
const ON_DEMAND = /^assets\/(type-worker|pyodide\.asm|python_stdlib)-/;

/** The expression in sw.ts that the list replaces. */
const PLACEHOLDER = 'self.__WB_MANIFEST';

/**
 * Lists a built site's files for Workbox. An asset needs no revision, because its name contains a hash.
 * @param {string} folder
 * @returns {{ url: string, revision: string | null, integrity?: string }[]}
 */
export const precacheEntries = (folder) =>
  listFiles(folder)
    .filter(
      (url) => PRECACHED.test(url) && url !== 'sw.js' && !ON_DEMAND.test(url) && !isPlainFile(url),
    )
    .map((url) => {
      const hash = createHash('sha256')
        .update(readFileSync(join(folder, url)))
        .digest();
      return {
        url,
        revision: url.startsWith('assets/') ? null : hash.toString('hex').slice(0, 32),
        // Hosts add to pages and recompress images, which does no harm.
        ...(/\.(js|css|wasm|woff2|json)$/.test(url) && {
          integrity: `sha256-${hash.toString('base64')}`,
        }),
      };
    });

/**
 * Writes the copy's gzipped size into index.html, so that the page can offer it without a download.
 * @param {string} folder
 */
const recordSize = (folder) => {
  const bytes = precacheEntries(folder).reduce(
    (sum, { url }) => sum + gzipSync(readFileSync(join(folder, url))).length,
    0,
  );
  const page = join(folder, 'index.html');
  const tag = `<meta name="offline-bytes" content="${bytes}">`;
  writeFileSync(page, readFileSync(page, 'utf8').replace('</head>', `${tag}</head>`));
};

/**
 * @param {readonly import('vite').Plugin[]} plugins for the worker's own bundle
 * @returns {import('vite').Plugin}
 */
export function serviceWorker(plugins) {
  let code = '';
  return {
    name: 'quorate:service-worker',
    apply: 'build',
    async buildStart() {
      const { output } = await build({
        input: join(root, 'src/offline/sw.ts'),
        plugins: [...plugins],
        transform: { target: 'es2022', define: { 'process.env.NODE_ENV': '"production"' } },
        output: { format: 'iife', minify: true },
        write: false,
      });
      code = output[0].code;
      if (!code.includes(PLACEHOLDER)) this.error(`sw.ts must read ${PLACEHOLDER}.`);
    },
    writeBundle: {
      sequential: true,
      handler({ dir = 'dist' }) {
        recordSize(dir);
        const list = JSON.stringify(precacheEntries(dir));
        writeFileSync(
          join(dir, 'sw.js'),
          code.replace(PLACEHOLDER, () => list),
        );
      },
    },
  };
}

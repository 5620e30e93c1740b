import { preview } from 'vite';

/**
 * Rejects every method except GET and HEAD.
 * @type {import('vite').Plugin}
 */
const readOnly = {
  name: 'quorate:reading-only',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use((request, response, next) => {
      if (request.method === 'GET' || request.method === 'HEAD') return next();
      response.writeHead(405, { 'content-type': 'text/plain; charset=utf-8' }).end('Only GET.\n');
    });
  },
};

/**
 * Serves a folder of static files on the loopback interface, compressed, as any plain web host would.
 * @param {object} options
 * @param {string} options.folder absolute
 * @param {number} options.port the first port to try
 * @param {boolean} [options.exactPort] fail rather than try the next port
 * @param {string} [options.base] the URL path of the folder; `/` by default
 * @param {import('vite').Connect.NextHandleFunction | undefined} [options.middleware] runs before the static files
 * @returns {Promise<{ url: string, close: () => Promise<void> }>}
 * @throws {Error} when no port could be opened
 */
export async function serveFolder({ folder, port, exactPort = false, base = '/', middleware }) {
  const server = await preview({
    configFile: false,
    // Nothing in the user's working directory configures the server.
    root: folder,
    envDir: false,
    logLevel: 'silent',
    // A missing file is a 404, with no fallback to index.html.
    appType: 'mpa',
    base,
    build: { outDir: folder },
    plugins: [
      readOnly,
      middleware && {
        name: 'quorate:overlay',
        configurePreviewServer: ({ middlewares }) => void middlewares.use(middleware),
      },
    ],
    preview: {
      host: '127.0.0.1',
      port,
      strictPort: exactPort,
      cors: false,
      headers: { 'x-content-type-options': 'nosniff' },
    },
  });
  const [url] = server.resolvedUrls?.local ?? [];
  if (url === undefined) throw new Error('A server that listens has an address.');
  return { url, close: () => server.close() };
}

import { SandboxError } from '../../../sandbox/errors.ts';

/** CPython as WebAssembly, and its standard library. Both are from the package `pyodide`. */
export interface PythonAssets {
  readonly interpreter: Uint8Array;
  readonly library: Uint8Array;
}

/** The cache from which the service worker serves these files offline. */
const CACHE = 'quorate-python';

const download = async (url: URL): Promise<Uint8Array> => {
  const response = await fetch(url).catch(() => null);
  // Some hosts answer with a page and status 200 for a missing file.
  if (
    response?.status === 404 ||
    (response?.ok && response.headers.get('content-type')?.includes('html'))
  )
    throw new SandboxError(
      'This copy of Quorate has no Python. Download your code and open it on the full site, or use TypeScript.',
    );
  if (!response?.ok)
    throw new SandboxError('Python could not be downloaded. Check your connection, and try again.');
  return new Uint8Array(await response.arrayBuffer());
};

/** Keeps this version's files for offline use. Storage can be full or missing, which only costs a download. */
const keep = async (urls: readonly URL[], files: readonly Uint8Array[]): Promise<void> => {
  const cache = await caches.open(CACHE);
  for (const request of await cache.keys())
    if (!urls.some(({ href }) => href === request.url)) await cache.delete(request);
  for (const [index, url] of urls.entries())
    if ((await cache.match(url, { ignoreVary: true })) === undefined)
      await cache.put(url, new Response(files[index]?.slice()));
};

const fromSite = async (): Promise<PythonAssets> => {
  const urls = [
    new URL('pyodide/pyodide.asm.wasm', import.meta.url),
    new URL('pyodide/python_stdlib.zip', import.meta.url),
  ] as const;
  const [interpreter, library] = await Promise.all([download(urls[0]), download(urls[1])]);
  keep(urls, [interpreter, library]).catch(() => {});
  return { interpreter, library };
};

/** An installed package has these files in its site. A checkout and an autograder take them from `pyodide`. */
const fromPackage = (): PythonAssets => {
  const { existsSync, readdirSync, readFileSync } = process.getBuiltinModule('node:fs');
  const { resolve } = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  const site = resolve('quorate/package.json').replace(/package\.json$/, 'dist/assets/');
  const built = import.meta.url.endsWith('.mjs') && existsSync(site) ? readdirSync(site) : [];
  const read = (name: string, extension: string): Uint8Array => {
    const file = built.find((each) => each.startsWith(`${name}-`) && each.endsWith(extension));
    return readFileSync(file ? site + file : resolve(`pyodide/${name}${extension}`));
  };
  return { interpreter: read('pyodide.asm', '.wasm'), library: read('python_stdlib', '.zip') };
};

/**
 * Reads the interpreter's files: from the site in a browser, and from the installed package in Node.
 * @throws SandboxError
 */
export const loadAssets = async (): Promise<PythonAssets> =>
  import.meta.url.startsWith('file:') ? fromPackage() : fromSite();

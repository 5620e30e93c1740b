/* The only plain script of an exported file. Browsers load no modules from file://, so it runs them from blobs. */

import { isBrowserSupported, OLD_BROWSER } from './browser-support.ts';
import { type BuiltModules, PAYLOAD_ID, type Payload } from './format.ts';
import { createLinker, IMPORT_FUNCTION, toClassicScript } from './link-modules.ts';

const scriptUrl = (code: string): string =>
  URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));

const run = ({ entry, modules }: BuiltModules): Promise<unknown> => {
  const link = createLinker(modules, scriptUrl);
  const load = async (name: string): Promise<unknown> => import(link(name));
  Object.assign(globalThis, { [IMPORT_FUNCTION]: load });
  return load(entry);
};

const readPayload = (): Promise<Payload> => {
  const text = atob(document.getElementById(PAYLOAD_ID)?.textContent ?? '');
  const bytes = new Uint8Array(text.length).map((_, index) => text.charCodeAt(index));
  return new Response(
    new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')),
  ).json();
};

const runPage = async (): Promise<void> => {
  const { modules, pageEntry, workerEntry, workerModules, css, ...rest } = await readPayload();
  document.head.appendChild(document.createElement('style')).textContent = css;
  const worker: BuiltModules = {
    entry: workerEntry,
    modules: Object.fromEntries(
      Object.entries(modules).filter(([name]) => workerModules.includes(name)),
    ),
  };
  let workerUrl: string | undefined;
  globalThis.quorateStandalone = {
    ...rest,
    startWorker: (name) => {
      workerUrl ??= scriptUrl(toClassicScript(worker));
      return new Worker(workerUrl, { name });
    },
  };
  await run({ entry: pageEntry, modules });
};

const showFailure = (error: unknown): void => {
  document.body.textContent = `This file cannot be opened. It may be damaged. (${error})`;
};

if (isBrowserSupported()) runPage().catch(showFailure);
else document.body.textContent = OLD_BROWSER;

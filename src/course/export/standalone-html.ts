import { strFromU8 } from 'fflate';
import { sourceOf } from '../../protocols/index.ts';
import { CUSTOM_SITE_ID, type CustomSite } from '../../sandbox/native/site.ts';
import {
  type BundleParts,
  COMPARISONS,
  CUSTOM,
  EDITOR,
  MANIFEST_PATH,
  type Manifest,
  PAYLOAD_ID,
  type Payload,
  rolePlayPart,
  SANDBOX,
  SLIDE_BLOCKS,
} from '../../standalone/format.ts';
import { withoutPreloads } from '../../standalone/link-modules.ts';
import type { StandaloneStart } from '../../standalone/page.ts';
import { escapeHtml } from './escape-html.ts';

/** The built site that an export copies from. */
export interface ExportSource {
  /** Reads a file by its path in the site. */
  readonly read: (path: string) => Promise<Uint8Array>;
  readonly custom: CustomSite | null;
}

/** The platform's zlib gives a file that is about 4% smaller than fflate's, and does not block the page. */
const gzip = async (text: string): Promise<Uint8Array> => {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
};

const FONT_URL = /url\(\.\/([\w.-]+\.woff2)\)/g;

/** The fonts' faces for letters such as “ł” and “ő” take 40 KB, and Quorate's own text has no such letter. */
const EXTENDED_FONT_FACE = /@font-face\{[^}]*-latin-ext-[^}]*\}/g;
const EXTENDED_LETTER = /[\u0100-\u024f\u1e00-\u1eff]/;

const toBase64 = (bytes: Uint8Array): string => btoa(strFromU8(bytes, true));

const filesOf = ({ shared, protocols }: BundleParts, ids: readonly string[]): readonly string[] => [
  ...new Set([...shared, ...ids.flatMap((id) => protocols[id] ?? [])]),
];

const readTexts = (
  { read }: ExportSource,
  names: readonly string[],
): Promise<(readonly [name: string, text: string])[]> =>
  Promise.all(names.map(async (name) => [name, strFromU8(await read(`assets/${name}`))] as const));

const scriptsOf = (parts: BundleParts, ids: readonly string[]): readonly string[] =>
  filesOf(parts, ids).filter((name) => name.endsWith('.js'));

/** Joins style sheets, and inlines their fonts. */
const readCss = async (
  source: ExportSource,
  files: readonly string[],
  hasExtendedLetters: boolean,
): Promise<string> => {
  const sheets = files.filter((name) => name.endsWith('.css'));
  let css = (await readTexts(source, sheets)).map(([, text]) => text).join('\n');
  if (!hasExtendedLetters) css = css.replace(EXTENDED_FONT_FACE, '');
  for (const [url, name] of [...css.matchAll(FONT_URL)]) {
    const font = toBase64(await source.read(`assets/${name}`));
    css = css.replace(url, `url(data:font/woff2;base64,${font})`);
  }
  return css;
};

const INTERPRETER_URL =
  /new URL\(new URL\(["`](interpreter-[\w-]+\.wasm)["`],import\.meta\.url\)\.href\)/;

/** Puts the sandbox's WebAssembly into the script that would download it. */
const withInterpreter = async ({ read }: ExportSource, code: string): Promise<string> => {
  const [url, name] = INTERPRETER_URL.exec(code) ?? [];
  return url === undefined
    ? code
    : code.replace(url, `"${toBase64(await read(`assets/${name}`))}"`);
};

/** Reads scripts, and removes whatever they would download. */
const readScripts = async (
  source: ExportSource,
  names: readonly string[],
): Promise<Payload['modules']> => {
  const scripts = (await readTexts(source, names)).map(async ([name, code]) => [
    name,
    await withInterpreter(source, withoutPreloads(code)),
  ]);
  return Object.fromEntries(await Promise.all(scripts));
};

/** Returns the element that registers custom protocols, with their code in a data URL. */
const customElement = async (
  { read }: ExportSource,
  { catalogue, url }: CustomSite,
): Promise<string> => {
  const code = await read(url.slice(url.lastIndexOf('assets/')));
  const site: CustomSite = { catalogue, url: `data:text/javascript;base64,${toBase64(code)}` };
  const json = JSON.stringify(site).replaceAll('<', '\\u003c');
  return `<script type="application/json" id="${CUSTOM_SITE_ID}">${json}</script>`;
};

/** Returns one HTML file that plays a run or a lecture without a server, and has its protocols' stories and free play. */
export const exportHtml = async (
  source: ExportSource,
  opening: StandaloneStart,
): Promise<string> => {
  const { loader, notices, noticesWithEditor, page, worker }: Manifest = JSON.parse(
    strFromU8(await source.read(MANIFEST_PATH)),
  );
  const { hasComparisons, protocols, rolePlays = [], slides, title } = opening;
  const sources = protocols.flatMap((id) => sourceOf(id) ?? []);
  const ids = [
    ...(sources.length > 0 ? [SANDBOX, EDITOR] : []),
    ...protocols.map((id) =>
      source.custom?.catalogue.some((each) => each.id === id) ? CUSTOM : id,
    ),
    ...rolePlays.map(rolePlayPart),
    ...(hasComparisons ? [COMPARISONS] : []),
    ...(slides?.some(({ markdown }) => markdown !== undefined) ? [SLIDE_BLOCKS] : []),
  ];
  const custom = ids.includes(CUSTOM) && source.custom;
  const workerModules = scriptsOf(worker, ids);
  const scripts = new Set([...scriptsOf(page, ids), ...workerModules]);
  const hasExtendedLetters =
    ids.includes(CUSTOM) || EXTENDED_LETTER.test(JSON.stringify([opening, sources]));
  const payload: Payload = {
    ...opening,
    sources,
    modules: await readScripts(source, [...scripts]),
    pageEntry: page.entry,
    workerEntry: worker.entry,
    workerModules,
    css: await readCss(source, filesOf(page, ids), hasExtendedLetters),
    notices: ids.includes(EDITOR) ? noticesWithEditor : notices,
  };
  const scriptSources = `'${loader.hash}' blob:${custom ? ' data:' : ''}${sources.length > 0 ? " 'wasm-unsafe-eval'" : ''}`;
  // Apart from the title, the author's text is only in the payload, where the HTML parser cannot see it.
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${scriptSources}; worker-src blob:; style-src 'unsafe-inline'; font-src data:; img-src data: blob:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)} · Quorate</title>
<link rel="icon" href="data:image/svg+xml;base64,${toBase64(await source.read('icons/mark.svg'))}">
${custom ? await customElement(source, custom) : ''}
</head>
<body>
<div id="root">Loading Quorate. If this text stays, open the file in a browser with JavaScript turned on, or copy it again: it may be incomplete.</div>
<script type="application/octet-stream" id="${PAYLOAD_ID}">${toBase64(await gzip(JSON.stringify(payload)))}</script>
<script>${loader.code}</script>
</body>
</html>
`;
};

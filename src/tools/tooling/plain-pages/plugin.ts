/** A Vite plugin that writes the plain HTML pages, for search engines and link previews. */
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { escapeHtml } from '../../../course/export/escape-html.ts';
import { plainPaths } from '../../../scenario/links/plain-paths.ts';
import { chapterPages } from './chapter-pages.ts';
import { glossaryPages } from './glossary-pages.ts';
import { formatMissingPage } from './missing-page.ts';
import { formatPlainPage } from './plain-page.ts';
import { protocolPages } from './protocol-pages.ts';
import { type PlainPageSources, readSource, readSources } from './sources.ts';

/** Returns the address of the site's folder, or null for an empty text. Throws if it is no such address. */
export const parseSiteAddress = (text = ''): string | null => {
  if (text === '') return null;
  if (!/^https?:\/\/[^?#]+$/i.test(text) || !URL.canParse(text))
    throw new Error(
      `QUORATE_SITE is "${text}", but must be an address such as https://example.org/quorate/.`,
    );
  return new URL(text).href.replace(/\/*(?:index\.html)?$/, '/');
};

const formatSitemap = (urls: readonly string[]): string => `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${urls.map((url) => `<url><loc>${escapeHtml(url)}</loc></url>`).join('\n')}
</urlset>
`;

/** Returns the text of every plain file by its path. A sitemap needs the site's address. */
export const formatPlainFiles = (
  sources: PlainPageSources,
  site: string | null,
): ReadonlyMap<string, string> => {
  const pages = [chapterPages, protocolPages, glossaryPages].flatMap((list) => list(sources));
  const styles = ['ui/tokens.css', 'tools/tooling/plain-pages/plain.css'].map(readSource).join('');
  const files = new Map(pages.map((page) => [page.path, formatPlainPage(page, site)]));
  if (site !== null)
    files.set('sitemap.xml', formatSitemap(['', ...files.keys()].map((path) => site + path)));
  return files.set(plainPaths.styles, styles).set('404.html', formatMissingPage(styles, site));
};

/** @param site the address at which the build will be published, if it is known */
export const plainPages = (site: string | null): Plugin => ({
  name: 'quorate:plain-pages',
  apply: 'build',
  // The simulator gets no canonical address: a program that shared it instead of a link would drop the run.
  transformIndexHtml: (html) =>
    site === null ? html : html.replace(/[./]+(?=social-preview\.png)/, () => escapeHtml(site)),
  // The files stay out of the bundle, whose report would list and compress each of them.
  writeBundle: {
    sequential: true,
    async handler({ dir = 'dist' }) {
      for (const [path, text] of formatPlainFiles(await readSources(), site)) {
        mkdirSync(dirname(join(dir, path)), { recursive: true });
        writeFileSync(join(dir, path), text);
      }
      if (site !== null) appendFileSync(join(dir, 'robots.txt'), `Sitemap: ${site}sitemap.xml\n`);
    },
  },
});

import { Marked } from 'marked';
import { escapeHtml } from '../../../course/export/escape-html.ts';

const pictures = import.meta.glob<string>('../../../docs/pictures/*.webp', {
  query: '?url',
  import: 'default',
  eager: true,
});

/** Returns the Help name of a manual page or a protocol's README, or null for any other file. */
export const helpPageNameOf = (path: string): string | null =>
  /([a-z0-9-]+)(?:\/README)?\.md$/.exec(path)?.[1] ?? null;

/** Returns a heading's anchor, as GitHub computes it. */
export const headingAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-');

/** Returns a Markdown link's address on the site, or null for a file that only the repository has. */
const siteAddress = (href: string, page: string): string | null => {
  if (/^(https?:|#\/)/.test(href)) return href;
  if (href.includes('/public/')) return href.replace(/.*\/public\//, './');
  const [path = '', anchor] = href.split('#');
  const target = path === '' ? page : helpPageNameOf(path);
  return target === null ? null : `#/help/${target}${anchor === undefined ? '' : `/${anchor}`}`;
};

/** Renders a page of the manual. The Markdown is part of the build, never user input. */
export const renderHelpPage = (markdown: string, page: string): string =>
  new Marked({
    renderer: {
      heading({ depth, text, tokens }): string {
        return `<h${depth} id="help-${headingAnchor(text)}">${this.parser.parseInline(tokens)}</h${depth}>`;
      },
      image({ href, text }): string {
        const url = pictures[`../../../docs/${href}`];
        // The image links to itself at full size, because it is too small to read on a phone.
        return `<a href="${url}" target="_blank"><img loading="lazy" src="${url}" alt="${escapeHtml(text)}"></a>`;
      },
      link({ href, tokens }): string {
        const address = siteAddress(href, page);
        const text = this.parser.parseInline(tokens);
        return address === null ? text : `<a href="${address}">${text}</a>`;
      },
    },
  })
    .parse(markdown, { async: false })
    .replaceAll('<code', '<code translate="no"')
    // Code and tables scroll sideways, which must work by keyboard too.
    .replace(/<(pre|table)>/g, '<$1 tabindex="0">');

/** Adds links to a rendered page's sections below its title, if it has many. */
export const withSectionLinks = (html: string, page: string): string => {
  const links = [...html.matchAll(/<h2 id="help-([^"]+)">(.*?)<\/h2>/g)].map(
    ([, anchor, title]) => `<a href="#/help/${escapeHtml(page)}/${anchor}">${title}</a>`,
  );
  if (links.length < 7) return html;
  return html.replace('</h1>', () => `</h1><nav aria-label="On this page">${links.join('')}</nav>`);
};

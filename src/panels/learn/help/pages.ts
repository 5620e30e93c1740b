import { helpPageNameOf, renderHelpPage } from './markdown.ts';
import { MOVED_HELP_SECTIONS } from './moved.ts';

const sources = import.meta.glob<string>(
  [
    '../../../docs/*.md',
    '../../../protocols/README.md',
    '../../../protocols/*/README.md',
    '!**/families/README.md',
  ],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

/** The Markdown of the manual's pages and the protocols' READMEs, by name. */
export const helpPages: ReadonlyMap<string | null, string> = new Map(
  Object.entries(sources).map(([path, markdown]) => [helpPageNameOf(path), markdown]),
);

const protocolLinks = Object.entries(sources)
  .filter(([path]) => /protocols\/[^/]+\/README\.md$/.test(path))
  .map(([path, markdown]) => `- [${/^# (.*)/.exec(markdown)?.[1]}](${path})`);

/** A page of the manual and a heading in it. The anchor is empty for the top. */
export interface HelpAddress {
  readonly page: string;
  readonly anchor: string;
}

/** Returns the section that an address opens, which differs if its page or heading has moved. */
export const resolveHelpAddress = (address: HelpAddress): HelpAddress => {
  const movedHeading = MOVED_HELP_SECTIONS.get(`${address.page}/${address.anchor}`);
  const target = movedHeading ?? MOVED_HELP_SECTIONS.get(address.page);
  if (target === undefined) return address;
  const [page = '', anchor = ''] = target.split('/');
  const keepsHeading =
    movedHeading === undefined && helpHtml(page).includes(`id="help-${address.anchor}"`);
  return { page, anchor: keepsHeading ? address.anchor : anchor };
};

/** Returns a page as HTML, or the table of contents if there is no such page. */
export const helpHtml = (page: string): string => {
  const contents = `${helpPages.get('index')}\n## Protocols\n\n${protocolLinks.join('\n')}`;
  const markdown = page === 'index' ? contents : helpPages.get(page);
  return markdown === undefined
    ? renderHelpPage(`**The manual has no such page. Choose one below.**\n\n${contents}`, 'index')
    : renderHelpPage(markdown, page);
};

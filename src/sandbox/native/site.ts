import type { CatalogueProtocol } from '../../protocols/catalogue-entry.ts';

/** The ID of the JSON block that `serve` and `build` add to index.html for `--protocol`. */
export const CUSTOM_SITE_ID = 'custom-protocols';

/** The custom protocols of a site. Only index.html can name code to load; a link never can. */
export interface CustomSite {
  /** The compiled protocols. The file name contains a hash of their code. */
  readonly url: string;
  readonly catalogue: readonly CatalogueProtocol[];
  /** Set by `serve`: the address that answers with a `ServedProtocolStatus`. */
  readonly statusUrl?: string;
}

/** The latest version that loaded, and the error in the current source, if any. */
export interface ServedProtocolStatus {
  readonly url: string;
  readonly error: string | null;
}

/** Returns this page's custom protocols with an absolute URL, or null if it has none. */
export const readCustomSite = (): CustomSite | null => {
  const json = globalThis.document?.querySelector(`script#${CUSTOM_SITE_ID}`)?.textContent;
  if (!json) return null;
  const site: CustomSite = JSON.parse(json);
  return { ...site, url: new URL(site.url, document.baseURI).href };
};

/** Whether a protocol was added to this site with `--protocol`. */
export const isCustomProtocol = (id: string | undefined): boolean =>
  readCustomSite()?.catalogue.some((each) => each.id === id) ?? false;

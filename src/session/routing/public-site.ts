import { createGlobalStore } from '../../runtime/stores.ts';
import { wholePageAddress } from '../page/layout.ts';
import { readLocalStorage, writeLocalStorage } from '../storage/local.ts';

const STORAGE_KEY = 'quorate.site';

const LOOPBACK = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

/** Returns whether an address opens only on the computer that it was made on. */
export const isLocalAddress = (url: string): boolean => LOOPBACK.test(new URL(url).hostname);

const GITHUB = /\/\/(?:www\.)?github\.com$/;

const PLAIN_PAGE =
  /\/(?:(?:chapters|protocols|rules|stories\/[\w-]+)\/(?!index\.)|glossary\/)[\w-]+\.html$/;

/** Returns the address at which GitHub Pages publishes a repository, or null if a path names none. */
const pagesAddressOf = (path: string): string | null => {
  const [, owner, name] = /^\/([\w-]+)\/([\w.-]+?)(?:\.git)?(?:\/|$)/.exec(path) ?? [];
  if (owner === undefined || name === undefined) return null;
  const host = `${owner.toLowerCase()}.github.io`;
  return name.toLowerCase() === host ? `https://${host}/` : `https://${host}/${name}/`;
};

/**
 * Extracts the address of a Quorate site from any link to that site or to its GitHub repository. Returns null if other
 * computers could not open it.
 */
export const parsePublicSiteAddress = (typed: string): string | null => {
  const text = typed.trim();
  const hasScheme = /^https?:\/\//i.test(text);
  if (!hasScheme && !/^[^\s/:]+\.[^\s/]+(?:\/|$)/.test(text)) return null;
  try {
    const { origin, pathname, username } = new URL(hasScheme ? text : `https://${text}`);
    if (isLocalAddress(origin) || username !== '' || origin.includes('%')) return null;
    if (GITHUB.test(origin)) return pagesAddressOf(pathname);
    const path = pathname.replace(/%23.*/, '').replace(PLAIN_PAGE, '');
    return `${origin}${path}${/(?:\/|\.html?)$/.test(path) ? '' : '/'}`;
  } catch {
    return null;
  }
};

/** The address of the public copy of Quorate. When the page runs locally, shared links point there. */
export const usePublicSite = createGlobalStore<{ readonly site: string | null }>(() => ({
  site: parsePublicSiteAddress(readLocalStorage(STORAGE_KEY) ?? ''),
}));

/** Remembers a public site on this device, or forgets it. */
export const setPublicSite = (site: string | null): void => {
  writeLocalStorage(STORAGE_KEY, site);
  usePublicSite.setState({ site });
};

/** Returns an address of this site as others should get it: on the public site, and neither presented nor embedded. */
export const shareUrl = (address: string, site = usePublicSite.getState().site): string => {
  const { hash, href, search } = new URL(wholePageAddress(new URL(address, location.href).href));
  return site !== null && isLocalAddress(href) ? site + search + hash : href;
};

/** Confirms that a link was copied, and warns if it is of no use to others. */
export const describeCopiedLink = (url: string): string =>
  isLocalAddress(url) ? 'Link copied. It opens only on this computer.' : 'Link copied.';

import { replaceAddress } from './browser-history.ts';

const ENCODED_HASH = /^(\?[\w=&-]*)%(?:25)*23(?=[/%])/;

/**
 * Restores a `#` that a mail or slide program has percent-encoded after a query string. In an address without a query,
 * `404.html` makes the same repair.
 */
export const repairAddress = (): void => {
  const { hash, pathname, search } = location;
  if (hash === '' && ENCODED_HASH.test(search))
    replaceAddress(pathname + search.replace(ENCODED_HASH, '$1#'));
};

import { catalogue as builtIn } from 'virtual:catalogue';
import type { CatalogueProtocol } from '../../protocols/catalogue-entry.ts';
import { readCustomSite } from '../../sandbox/native/site.ts';

/** The library's entries: this site's custom protocols, then the built-in ones. */
export const protocolCatalogue = [...(readCustomSite()?.catalogue ?? []), ...builtIn];

/** Whether an entry is one of Quorate's, and not the user's own. */
export const isBuiltIn = (protocol: CatalogueProtocol): boolean => builtIn.includes(protocol);

/**
 * Returns whether a protocol can be chosen in comparisons. A built-in protocol can if it is marked `isComparable`, and
 * a user's protocol always can.
 */
export const isComparable = (protocol: CatalogueProtocol): boolean =>
  protocol.isComparable === true || !isBuiltIn(protocol);

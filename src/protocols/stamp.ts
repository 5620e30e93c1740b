/*
 * A protocol that runs in the sandbox has a stamp of its code in its ID, as in `ring-code-0123456789ab`. Scenarios, links,
 * caches and storage keys all name a protocol by its ID, so none of them can confuse two programs.
 */
import { hashOf } from '../sim/run/fingerprint.ts';

/** With its stamp, an ID must fit the 64 characters that a link allows. */
const MAX_DECLARED_LENGTH = 46;

/** Returns the stamp of a protocol file. */
export const stampOf = (source: string): string => hashOf(source).slice(2, 14);

/** Returns the ID of the protocol that a file declares. */
export const stampedId = (declaredId: string, source: string): string =>
  `${declaredId.slice(0, MAX_DECLARED_LENGTH).replace(/-$/, '')}-code-${stampOf(source)}`;

/** Returns the stamp in a protocol's ID, or undefined if it does not run in the sandbox. */
export const stampIn = (id: string): string | undefined => /-code-([\da-f]{12})$/.exec(id)?.[1];

/** Returns the stamped ID that a normalised link names, as its protocol or as its second cluster's. */
export const findStampedId = (hash: string): string | undefined =>
  /(?:^#\/|[?&]with=)([a-z\d-]{1,46}-code-[\da-f]{12})(?=[/?&]|$)/.exec(hash)?.[1];

/** Returns whether a text has a stamped ID anywhere in it. */
export const mentionsStamp = (text: string): boolean => /-code-[\da-f]{12}(?![\w-])/i.test(text);

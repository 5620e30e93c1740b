/*
 * The link of a protocol that runs in the sandbox is an ordinary link with the protocol's file as a parameter:
 *
 *     #/ring-code-0123456789ab/free-play?t=1.5&code=1/PAYLOAD
 */
import { normalizeLink } from './link-text.ts';
import { packText } from './pack-text.ts';
import { type UnpackedPayload, unpackText } from './payload.ts';

/** Returns the value of `code` for a protocol file. */
export const packCode = (source: string): string => `1/${packText(source)}`;

/** Returns the code in a link or the kind of damage to it, or null if it has none. */
export const readCode = (link: string): UnpackedPayload | null => {
  const value = /[?&]code=([^&]*)/.exec(normalizeLink(link))?.[1];
  if (value === undefined) return null;
  return value.startsWith('1/') ? unpackText(value.slice(2)) : { kind: 'garbled' };
};

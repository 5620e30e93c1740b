/*
 * The link of a protocol that runs in the sandbox is an ordinary link with the protocol's file as a parameter:
 *
 *     #/ring-code-0123456789ab/free-play?t=1.5&code=1/PAYLOAD
 */
import { sourceOf } from '../../protocols/index.ts';
import { normalizeLink } from './link-text.ts';
import { packText, type UnpackedPayload, unpackText } from './payload.ts';

/** Adds a protocol's code, if it has any and the link lacks it, to the hash of one of its pages. */
export const withCode = (hash: string, protocol: string): string => {
  const source = sourceOf(protocol);
  if (source === undefined || /[?&]code=/.test(hash)) return hash;
  return `${hash}${hash.includes('?') ? '&' : '?'}code=1/${packText(source)}`;
};

/** Returns the code in a link or the kind of damage to it, or null if it has none. */
export const readCode = (link: string): UnpackedPayload | null => {
  const value = /[?&]code=([^&]*)/.exec(normalizeLink(link))?.[1];
  if (value === undefined) return null;
  return value.startsWith('1/') ? unpackText(value.slice(2)) : { kind: 'garbled' };
};

import { base64urlnopad } from '@scure/base';
import { deflateSync } from 'fflate';
import { dictionary } from './dictionary.ts';
import { CHECKSUM_BYTES, checksum, MAXIMUM_PAYLOAD_BYTES } from './payload.ts';

const encoder = new TextEncoder();

/** Whether a text is small enough for `unpackText` to accept its payload. */
export const fitsPayload = (text: string): boolean =>
  encoder.encode(text).length <= MAXIMUM_PAYLOAD_BYTES;

/** Packs text into a payload: a checksum and the deflated text, in base64url. */
export const packText = (text: string): string => {
  const deflated = deflateSync(encoder.encode(text), { level: 9, dictionary });
  const packed = new Uint8Array(CHECKSUM_BYTES + deflated.length);
  packed.set(checksum(deflated));
  packed.set(deflated, CHECKSUM_BYTES);
  return base64urlnopad.encode(packed);
};

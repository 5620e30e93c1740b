import { base64urlnopad } from '@scure/base';
import { inflateSync } from 'fflate';
import { dictionary } from './dictionary.ts';

/** The maximum size of an inflated payload. */
export const MAXIMUM_PAYLOAD_BYTES = 262_144;

/** The length of the checksum with which a payload begins. */
export const CHECKSUM_BYTES = 3;

/** fflate's code for a stream that ends too early. */
const UNEXPECTED_END = 0;

/** The text of a payload, or the kind of damage. */
export type UnpackedPayload =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'truncated' | 'garbled' | 'too-large' };

const FNV_OFFSET = 0x811c9dc5;
const mix = (hash: number, byte: number): number => Math.imul(hash ^ byte, 0x01000193);

/** Returns the low 24 bits of the FNV-1a hash. It detects corruption, not forgery. */
export const checksum = (bytes: Uint8Array): Uint8Array => {
  const hash = bytes.reduce(mix, FNV_OFFSET);
  return Uint8Array.of(hash & 0xff, (hash >>> 8) & 0xff, (hash >>> 16) & 0xff);
};

/** Returns a 24-bit checksum as four characters. */
export const textChecksum = (text: string): string =>
  base64urlnopad.encode(checksum(new TextEncoder().encode(text)));

type Inflated =
  | { readonly kind: 'bytes'; readonly bytes: Uint8Array }
  | { readonly kind: 'early-end' | 'broken' | 'too-large' };

/** Inflates into a fixed-size buffer, so that no stream can allocate more. */
const inflateBounded = (deflated: Uint8Array): Inflated => {
  const out = new Uint8Array(MAXIMUM_PAYLOAD_BYTES + 1);
  try {
    const bytes = inflateSync(deflated, { out, dictionary });
    return bytes.length > MAXIMUM_PAYLOAD_BYTES ? { kind: 'too-large' } : { kind: 'bytes', bytes };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : null;
    return { kind: code === UNEXPECTED_END ? 'early-end' : 'broken' };
  }
};

/** Returns the length of the longest prefix of the data that has the stated checksum, or 0. */
const intactLength = (packed: Uint8Array): number => {
  const [low = 0, middle = 0, high = 0] = packed;
  const stated = low | (middle << 8) | (high << 16);
  let [hash, length] = [FNV_OFFSET, 0];
  packed.subarray(CHECKSUM_BYTES).forEach((byte, index) => {
    hash = mix(hash, byte);
    if ((hash & 0xffffff) === stated) length = index + 1;
  });
  return length;
};

const unpackAsGiven = (payload: string): UnpackedPayload => {
  const [digits = ''] = /^[\w-]*/.exec(payload) ?? [];
  const cutShort = { kind: digits === payload ? 'truncated' : 'garbled' } as const;
  // The decoder refuses a last group that is cut short or has stray characters, so zeros complete it.
  const packed = base64urlnopad
    .decode(digits.padEnd(4 * Math.ceil(digits.length / 4), 'A'))
    .subarray(0, Math.floor((3 * digits.length) / 4));
  if (packed.length <= CHECKSUM_BYTES) return cutShort;
  const length = intactLength(packed);
  const inflated = inflateBounded(packed.subarray(CHECKSUM_BYTES).subarray(0, length || undefined));
  if (inflated.kind === 'early-end') return cutShort;
  if (length === 0) return { kind: 'garbled' };
  if (inflated.kind === 'too-large') return { kind: 'too-large' };
  if (inflated.kind !== 'bytes') return { kind: 'garbled' };
  try {
    return { kind: 'text', text: new TextDecoder('utf-8', { fatal: true }).decode(inflated.bytes) };
  } catch {
    return { kind: 'garbled' };
  }
};

/**
 * Unpacks a payload in time linear in its length. It never holds more than `MAXIMUM_PAYLOAD_BYTES`
 * of text, however far the payload would inflate. Whatever follows an intact payload is ignored.
 */
export const unpackText = (payload: string): UnpackedPayload => {
  const read = unpackAsGiven(payload);
  if (read.kind !== 'truncated' && read.kind !== 'garbled') return read;
  // GitHub's Markdown leaves the last underscores out of a link. The checksum confirms the guess.
  const repairs = ['_', '__'].map((end) => unpackAsGiven(payload + end));
  return repairs.find(({ kind }) => kind === 'text') ?? read;
};

/* The text encodings that browsers and Node have, and QuickJS lacks. */
import { base64, base64nopad } from '@scure/base';

const LONE_SURROGATE = /\p{Surrogate}/gu;

/** The starts of UTF-8's characters of three and four bytes, whose second byte has a narrower range. */
const THREE = String.raw`\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf]`;
const FOUR = String.raw`(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]`;

/** Matches a well-formed character, whose start is captured, or else the bytes that one U+FFFD replaces. */
const MULTIBYTE = new RegExp(
  String.raw`([\xc2-\xdf]|${THREE}|${FOUR})[\x80-\xbf]|${THREE}|${FOUR}?|[\x80-\xff]`,
  'g',
);

/** Converts between bytes and a text with one character for each. */
const toBytes = (text: string): Uint8Array => Uint8Array.from(text, (each) => each.charCodeAt(0));
const toText = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

/** The globals to add. */
export const TEXT_ENCODINGS = {
  btoa(given: unknown): string {
    if (/[^\0-\xff]/.test(String(given)))
      throw new TypeError('btoa takes only the characters of Latin-1.');
    return base64.encode(toBytes(String(given)));
  },
  atob: (given: unknown): string =>
    toText(base64nopad.decode(String(given).replace(/\s|=+\s*$/g, ''))),
  TextEncoder: class {
    encode(text: unknown = ''): Uint8Array {
      return toBytes(unescape(encodeURIComponent(String(text).replace(LONE_SURROGATE, '\ufffd'))));
    }
  },
  TextDecoder: class {
    constructor(label = 'utf-8') {
      if (!/^utf-?8$/i.test(label)) throw new Error('In the page, TextDecoder reads only UTF-8.');
    }

    decode(data: ArrayBufferView | ArrayBuffer = new ArrayBuffer(0)): string {
      const bytes = ArrayBuffer.isView(data)
        ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
        : new Uint8Array(data);
      return toText(bytes)
        .replace(MULTIBYTE, (text, start) => (start ? decodeURIComponent(escape(text)) : '\ufffd'))
        .replace(/^\ufeff/, '');
    }
  },
};

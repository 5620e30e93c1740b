import { InputError } from '../../text/input-error.ts';

/** The error for a file that is not UTF-8 text. */
export class EncodingError extends InputError {
  constructor() {
    super(
      'This is not a plain text file in UTF-8. Save it as UTF-8 text, which Excel calls "CSV UTF-8". If it is compressed, unzip it first.',
    );
  }
}

/** Decodes a user's file as UTF-8, without its byte-order mark. Throws an `EncodingError` for any other file. */
export const decodeText = (bytes: Uint8Array): string => {
  // No text has a zero byte, but UTF-16 without a byte-order mark has many, and can be valid UTF-8.
  if (bytes.includes(0)) throw new EncodingError();
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch (error) {
    throw error instanceof TypeError ? new EncodingError() : error;
  }
};

/** The globals that a protocol file has beside those of the language. Timers are left out, because a step cannot use them. */
export const PROTOCOL_GLOBALS = `
/** Prints beside the step. */
declare const console: Record<
  | 'assert' | 'clear' | 'count' | 'countReset' | 'debug' | 'dir' | 'error' | 'group' | 'groupCollapsed' | 'groupEnd'
  | 'info' | 'log' | 'table' | 'time' | 'timeEnd' | 'timeLog' | 'trace' | 'warn',
  (...values: unknown[]) => void
>;
/** Returns a deep copy. */
declare function structuredClone<Value>(value: Value): Value;
/** Encodes Latin-1 text in base64. */
declare function btoa(text: string): string;
/** Decodes base64. */
declare function atob(text: string): string;
declare class TextEncoder {
  /** Returns the UTF-8 bytes of a text. */
  encode(text?: string): Uint8Array;
}
declare class TextDecoder {
  constructor(label?: string);
  /** Returns the text in UTF-8 bytes. */
  decode(bytes?: ArrayBufferView | ArrayBuffer): string;
}
declare const performance: {
  /** Returns the server's clock in milliseconds. */
  now(): number;
};
declare const crypto: {
  /** Returns a UUID that is drawn from the run's seed. */
  randomUUID(): string;
  /** Fills an array with bytes that are drawn from the run's seed. */
  getRandomValues<Bytes extends ArrayBufferView>(array: Bytes): Bytes;
};
`;

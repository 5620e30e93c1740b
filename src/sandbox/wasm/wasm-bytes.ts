/** Encodes an unsigned integer as LEB128. */
export const unsigned = (value: number): number[] =>
  value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsigned(value >>> 7)];

/** Encodes a 32-bit integer as signed LEB128. */
export const signed = (value: number): number[] =>
  value >= -0x40 && value < 0x40 ? [value & 0x7f] : [(value & 0x7f) | 0x80, ...signed(value >> 7)];

/** Reads the binary format of WebAssembly. */
export class Reader {
  offset = 0;
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isDone(): boolean {
    return this.offset >= this.bytes.length;
  }

  byte(): number {
    return this.bytes[this.offset++] ?? 0;
  }

  /** Reads an unsigned 32-bit integer, or skips any other LEB128 integer. */
  integer(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte();
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value >>> 0;
    }
  }

  /** Reads a length and that many bytes. */
  sized(): Uint8Array {
    const length = this.integer();
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  /** Reads a count and that many items. */
  vector<Item>(read: () => Item): Item[] {
    return Array.from({ length: this.integer() }, read);
  }
}

/** A growing list of bytes. */
export class Writer {
  length = 0;
  #bytes = new Uint8Array(1 << 16);

  get bytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.subarray(0, this.length);
  }

  write(bytes: ArrayLike<number>, start = 0, end = bytes.length): void {
    if (this.length + end - start > this.#bytes.length) {
      const larger = new Uint8Array(2 * (this.length + end - start));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    for (let index = start; index < end; index++) this.#bytes[this.length++] = bytes[index] ?? 0;
  }

  /** Writes a length and the bytes. */
  sized(bytes: ArrayLike<number>): void {
    this.write(unsigned(bytes.length));
    this.write(bytes);
  }
}

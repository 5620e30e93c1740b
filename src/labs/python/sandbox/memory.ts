import { MAP_ADDRESS, MEMORY_BYTES, PAGE_BITS } from '../../../sandbox/wasm/instrument.ts';

/** The contents of the parts of a memory that differ from its base, by address. */
export type Snapshot = ReadonlyMap<number, Uint8Array>;

/** A write is marked by its first byte, and can reach this far into the next page. */
const OVERHANG_BYTES = 8;

const EMPTY: Snapshot = new Map();

/** The memory of an instrumented module, which can return to a snapshot in time proportional to the changes. */
export class UndoableMemory {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** The memory as it is in the current snapshot. */
  readonly #clean = new Uint8Array(MAP_ADDRESS);
  readonly #marks: Uint8Array;
  readonly #markWords: Int32Array;
  #current = EMPTY;
  /** The parts of the base that the current snapshot covers. */
  #covered = EMPTY;

  constructor({ buffer }: WebAssembly.Memory) {
    this.bytes = new Uint8Array(buffer);
    this.view = new DataView(buffer);
    this.#marks = new Uint8Array(buffer, MAP_ADDRESS);
    this.#markWords = new Int32Array(buffer, MAP_ADDRESS);
  }

  /** Marks the bytes that the host is about to write, and returns them. */
  writable(address: number, length: number): Uint8Array {
    this.#marks.fill(1, address >>> PAGE_BITS, ((address + length) >>> PAGE_BITS) + 1);
    return this.bytes.subarray(address, address + length);
  }

  /** Makes the present contents below an address the base of all snapshots. */
  setBase(end: number): void {
    this.#clean.set(this.bytes.subarray(0, end));
    this.#takeChanges((start, stop) => this.#clean.set(this.bytes.subarray(start, stop), start));
  }

  /** Returns the changes to the base. It must be the snapshot that was last restored. */
  snapshot(): Snapshot {
    const parts = new Map<number, Uint8Array>();
    this.#takeChanges((start, end) => parts.set(start, this.bytes.slice(start, end)));
    this.#apply(parts);
    return parts;
  }

  /** Discards every change, and returns to a snapshot or to the base. */
  restore(snapshot: Snapshot = EMPTY): void {
    this.#takeChanges((start, end) => this.bytes.set(this.#clean.subarray(start, end), start));
    if (snapshot === this.#current) return;
    this.#write(this.#covered);
    this.#apply(snapshot);
  }

  #apply(snapshot: Snapshot): void {
    this.#covered = new Map(
      [...snapshot].map(([start, { length }]) => [start, this.#clean.slice(start, start + length)]),
    );
    this.#write(snapshot);
    this.#current = snapshot;
  }

  #write(parts: Snapshot): void {
    for (const [start, part] of parts) {
      this.bytes.set(part, start);
      this.#clean.set(part, start);
    }
  }

  /** Visits each range of written pages, and clears the marks. */
  #takeChanges(visit: (start: number, end: number) => void): void {
    const [marks, words] = [this.#marks, this.#markWords];
    // Code that writes to the map itself, as `ctypes` could, may have erased marks.
    if (marks.subarray((MAP_ADDRESS >> PAGE_BITS) - 1).some(Boolean)) marks.fill(1);
    const pages = MEMORY_BYTES >> PAGE_BITS;
    for (let page = 0; page < pages; ) {
      if ((page & 3) === 0 && words[page >> 2] === 0) page += 4;
      else if (marks[page] === 0) page += 1;
      else {
        const first = page;
        while (page < pages && marks[page] !== 0) marks[page++] = 0;
        visit(first << PAGE_BITS, Math.min((page << PAGE_BITS) + OVERHANG_BYTES, MAP_ADDRESS));
      }
    }
  }
}

/** A mutation: a text replacement in one file, and the tests that must catch it. */
export interface Fault {
  /** A short description of the bug. */
  readonly name: string;
  /** The path from the repository root. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  /** Vitest filters: at least one of these tests must fail. */
  readonly tests: readonly string[];
}

/** Returns a factory for mutations of one file. */
export const inFile =
  (file: string, ...tests: readonly string[]) =>
  (name: string, find: string, replace: string): Fault => ({ name, file, find, replace, tests });

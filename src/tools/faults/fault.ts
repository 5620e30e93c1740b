/** A shared test file, run for one protocol. */
export interface SharedTest {
  /** The file's path from the repository root. */
  readonly shared: string;
  readonly protocol: string;
  /** A part of the tests' titles; empty for all. */
  readonly title: string;
}

/** Tests in a Playwright file, which run on a build of the changed source. */
export interface BrowserTest {
  readonly spec: string;
  /** A part of their titles. */
  readonly title: string;
}

/** A mutation: a text replacement in one file, and the tests that must catch it. */
export interface PlantedFault {
  /** A short description of the bug. */
  readonly name: string;
  /** The path from the repository root. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  /** At least one of these must fail: Vitest filters, a shared test or a browser test. */
  readonly tests: readonly string[] | SharedTest | BrowserTest;
}

/** Returns a factory for mutations of one file. */
export const inFile =
  (file: string, ...tests: readonly string[]) =>
  (name: string, find: string, replace: string): PlantedFault => ({
    name,
    file,
    find,
    replace,
    tests,
  });

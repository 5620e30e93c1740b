/** A syntax or content error in a history, with its line number from 1. */
export class BadInput extends Error {
  readonly line: number;

  constructor(line: number, reason: string) {
    super(reason);
    this.name = 'BadInput';
    this.line = line;
  }
}

/** Runs a reader, and returns null if it finds a mistake. */
export const attempt = <Value>(read: () => Value): Value | null => {
  try {
    return read();
  } catch (problem) {
    if (problem instanceof BadInput) return null;
    throw problem;
  }
};

/**
 * Pairs each item with a name for errors, such as `operation 3`, if it shares its line with
 * another; otherwise with null.
 */
export function* withNames<Item extends { readonly line: number }>(
  items: Iterable<Item>,
  word: string,
): Generator<readonly [Item, string | null], void> {
  let place = 0;
  let lineBefore = 0;
  let item: Item | undefined;
  const nameBefore = (lineAfter: number): string | null =>
    item?.line === lineBefore || item?.line === lineAfter ? `${word} ${place}` : null;
  for (const next of items) {
    if (item !== undefined) yield [item, nameBefore(next.line)];
    lineBefore = item?.line ?? 0;
    item = next;
    place += 1;
  }
  if (item !== undefined) yield [item, nameBefore(0)];
}

/** Runs a parser and prefixes any error with the item's name, if it has one. */
export const readNamed = <Value>(name: string | null, read: () => Value): Value => {
  try {
    return read();
  } catch (problem) {
    if (!(problem instanceof BadInput) || name === null) throw problem;
    throw new BadInput(problem.line, `${name}: ${problem.message}`);
  }
};

/** A position in a text, which tracks its line number. */
export interface TextCursor {
  /** The next character, or an empty string at the end. */
  readonly peek: () => string;
  readonly take: () => string;
  readonly line: () => number;
  /** Skips a match of a sticky pattern. Returns false if there is none. */
  readonly skip: (pattern: RegExp) => boolean;
  /** Like `skip`, but returns the matched text. */
  readonly takeMatch: (pattern: RegExp) => string;
  readonly fail: (reason: string) => never;
}

export const cursorOver = (text: string): TextCursor => {
  let index = 0;
  let passed = 0;
  let nextBreak = text.indexOf('\n');
  const peek = (): string => text[index] ?? '';
  const line = (): number => {
    while (nextBreak >= 0 && nextBreak < index) {
      passed += 1;
      nextBreak = text.indexOf('\n', nextBreak + 1);
    }
    return passed + 1;
  };
  const skip = (pattern: RegExp): boolean => {
    pattern.lastIndex = index;
    const isFound = pattern.test(text);
    if (isFound) index = pattern.lastIndex;
    return isFound;
  };
  return {
    peek,
    skip,
    take: () => {
      const character = peek();
      index += 1;
      return character;
    },
    line,
    takeMatch: (pattern) => {
      const start = index;
      return skip(pattern) ? text.slice(start, index) : '';
    },
    fail: (reason) => {
      throw new BadInput(line(), reason);
    },
  };
};

/** The maximum bracket depth, which prevents a stack overflow. */
export const MAX_NESTING = 200;

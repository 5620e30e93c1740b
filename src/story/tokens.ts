import { ARROW, ASSIGNMENT, excerpt, normalizeSpaces } from '../text/characters.ts';
import { NUMBER_WORDS, withDecimalPoint } from '../text/numbers.ts';
import { findName, unknownName } from './names.ts';

/** A token: a bare word, a quoted string, a JSON object or array, or a symbol. */
export type StoryToken =
  | { readonly kind: 'word'; readonly text: string }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'json'; readonly text: string; readonly value: unknown }
  | { readonly kind: 'sign'; readonly text: ',' | '|' | '=' | '->' };

/** A syntax error in one line of a story. The message names the problem and the fix. */
export class StorySyntaxError extends Error {
  override readonly name = 'StorySyntaxError';
}

/** An error that is only a consequence if any line from `sinceLine` on has an error of its own. */
export class MissingLineError extends StorySyntaxError {
  readonly sinceLine: number;

  constructor(message: string, sinceLine: number) {
    super(message);
    this.sinceLine = sinceLine;
  }
}

const MAX_TOKENS = 10_000;
/** The link `n1<->n2` contains no assignment. */
const EQUALS = new RegExp(`${ASSIGNMENT.source}(?![-–—−]?>)|=`, 'y');
const WORD = new RegExp(`(?:(?!${EQUALS.source})[^\\s,|"“{[→])+`, 'y');
/** An operation that is written as a call, and not as the signature of a custom one: `write(x, 7)`. */
const CALL = /(put|write|set|get|read|propose)\((?!key|value)(\w+)(?:(?:, ?| ?= ?)([\w-]+))?\)/iy;
const DECIMAL_COMMA = /(?:0,\d|\d+,\d+(?=\s*(?:%|[µμum]?s\b|h\b|sec|mi[nlc]|hour)))[^\s,|="“]*/iy;
const QUOTED = /"(?:[^"\\]|\\.)*"/y;
/** Other quotation marks, tried in this order. The text between them has no escapes. */
const OTHER_QUOTES = [
  /“((?:[^“”]|“[^“”]*”)*)”/y,
  /“([^”]*)”/y,
  /[“„”]([^“”"]*)[“”"]/y,
  /"([^"”]*)”/y,
  /[«»]\s?([^«»]*?)\s?[«»]/y,
  /['‘‚’]([^\s'’‘]*)['’‘](?=[\s,|=]|$)/y,
  // An apostrophe does not end a quotation: 'The followers' logs differ.'
  /['‘‚’](.{0,2000}?)(?:(?<!s)['’‘](?=[\s,|=]|$)|['’‘](?=\s*(?:$|[,|=→'‘"]|->|to\s|is\s)))/y,
];
/** An arrow that ends in `>` and touches the next word is part of a link: `n1 ->n2`. */
const LONE_ARROW = new RegExp(`${ARROW.source}(?:(?<!>)|(?=[\\s"“]|$))`, 'y');
const COMMENT = /(?<=\s)(?:\/\/|#\s)/y;
/** A set of nodes in brackets, as textbooks write the sides of a partition. */
const NODE_SET = /[{[(]\s*((?:[ncs]\d+[\s,]*)+)[}\])](\s*(?:,|and)?\s*(?=[{[(]))?/iy;
/** A list of numbers in any brackets, with or without commas: `(2, 0, 1)`, `[2 0 1]`. */
const VECTOR = /[(<⟨[{] ?(\d+(?:(?:, ?| )\d+)+) ?[)>⟩\]}]/y;
/** After a semicolon, the start of another action or setting. */
const NEXT_ITEM = /\s+(?!to\s)\w[\w-]*(?:\s|$)/y;

/** Returns the end of the JSON value at `start`, or the line's length if it is not closed. */
const endOfJson = (line: string, start: number): number => {
  let depth = 0;
  let place = start;
  while (place < line.length) {
    const character = line.charAt(place);
    if (character === '"') {
      QUOTED.lastIndex = place;
      if (!QUOTED.test(line)) return line.length;
      place = QUOTED.lastIndex;
      continue;
    }
    if (character === '{' || character === '[') depth++;
    if (character === '}' || character === ']') depth--;
    place++;
    if (depth === 0) return place;
  }
  return line.length;
};

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text.includes('"') ? text : text.replace(/[“”]/g, '"'));
  } catch {
    throw new StorySyntaxError(
      text.startsWith('"')
        ? `${excerpt(text.slice(1, -1))} contains a tab or an invalid escape. Write \\\\ for a backslash and \\" for a quote.`
        : `${excerpt(text)} is not valid JSON. Write something like {"term": 1, "log": []}.`,
    );
  }
};

/**
 * Splits a line into tokens. Throws if a quote or bracket is not closed.
 * `readItem` is offered each item of a list, up to the next comma, and can return its tokens instead.
 */
export const tokenize = (
  line: string,
  readItem?: (item: string) => readonly StoryToken[] | undefined,
): readonly StoryToken[] => {
  const tokens: StoryToken[] = [];
  let offset = 0;
  const match = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = offset;
    const found = pattern.exec(line);
    if (found !== null) offset = pattern.lastIndex;
    return found;
  };
  const readQuoted = (): string | undefined => {
    const json = match(QUOTED);
    if (json !== null) return String(parseJson(json[0]));
    const text = OTHER_QUOTES.reduce<string | undefined>(
      (found, quotes) => found ?? match(quotes)?.[1],
      undefined,
    );
    if (text === undefined && /["“„]/.test(line.charAt(offset))) {
      throw new StorySyntaxError(
        `The closing quote is missing after ${excerpt(line.slice(offset + 1))}.`,
      );
    }
    return text;
  };
  const readTokens = (character: string): readonly StoryToken[] => {
    if (readItem && (tokens.at(-1)?.text ?? ',') === ',') {
      const [item = ''] = line.slice(offset).split(',', 1);
      const own = readItem(item);
      if (own) {
        offset += item.length;
        return own;
      }
    }
    if (match(LONE_ARROW) !== null) return [{ kind: 'sign', text: '->' }];
    if (match(EQUALS) !== null) return [{ kind: 'sign', text: '=' }];
    const [, verb, key, value] = (tokens.at(-1)?.text === '=' ? null : match(CALL)) ?? [];
    if (verb !== undefined) return tokenize(`${verb} ${key}${value ? `=${value}` : ''}`);
    if (character === ',' || character === '|') {
      offset++;
      return [{ kind: 'sign', text: character }];
    }
    const quoted = readQuoted();
    if (quoted !== undefined) return [{ kind: 'text', text: quoted }];
    const set = character === '(' && tokens.at(-1)?.text === '=' ? null : match(NODE_SET);
    if (set !== null)
      return tokenize(
        `${set[1]?.replaceAll(',', ' ')}${set[2] === undefined && !/[{[(]/.test(line.charAt(offset)) ? '' : '|'}`,
      );
    const [vector, items = ''] = (tokens.at(-1)?.text === '=' ? null : match(VECTOR)) ?? [];
    if (vector !== undefined)
      return [{ kind: 'json', text: vector, value: items.split(/\D+/).map(Number) }];
    if (character === '{' || character === '[') {
      const text = line.slice(offset, endOfJson(line, offset));
      offset += text.length;
      return [{ kind: 'json', text, value: parseJson(text) }];
    }
    const text = normalizeSpaces((match(DECIMAL_COMMA) ?? match(WORD))?.[0] ?? '');
    if (text === '') return [];
    NEXT_ITEM.lastIndex = offset;
    return text.endsWith(';') && NEXT_ITEM.test(line)
      ? tokenize(`${text.slice(0, -1)},`)
      : [{ kind: 'word', text }];
  };
  for (match(/\s*/y); offset < line.length && match(COMMENT) === null; match(/\s*/y)) {
    for (const token of readTokens(line.charAt(offset))) tokens.push(token);
    if (tokens.length > MAX_TOKENS)
      throw new StorySyntaxError('This line has more than 10,000 words.');
  }
  return tokens;
};

/** Removes digit separators and turns a decimal comma into a point. Throws if the comma is ambiguous. */
export const normalizeNumber = (text: string): string => {
  const number = withDecimalPoint(text);
  if (number === null) {
    throw new StorySyntaxError(
      `The comma in ${text} is ambiguous. Write ${text.replace(',', '')} or ${text.replace(',', '.')}.`,
    );
  }
  return number;
};

/** Reserved words, which end a list of names or have a special meaning. */
const RESERVED: ReadonlySet<string> = new Set([
  'and',
  'breaks',
  'violates',
  'every',
  'from',
  'none',
  'not',
  'off',
  'on',
  'safe',
  'to',
  'until',
  'would',
]);

/** Formats a name or value, quoting it only if necessary. */
export const printWord = (text: string): string =>
  /^[\p{L}\p{N}_][\p{L}\p{N}_.:/+*'’-]*(?<![.:/+*-])$/u.test(text) &&
  !RESERVED.has(normalizeKeyword(text))
    ? text
    : JSON.stringify(text);

const normalizeKeyword = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[\u00ad\u200b-\u200f\u2060]/g, '')
    .replace(/[‐-―−]/g, '-')
    .replaceAll('’', "'")
    .replace(/(?<=[^.])[.:;]$/, '');

/** Splits tokens at commas, except where `continues` finds that a list goes on. Omits empty parts at the end. */
export const splitAtCommas = (
  tokens: readonly StoryToken[],
  continues: (after: Reader, before: readonly StoryToken[]) => boolean = () => false,
): readonly (readonly StoryToken[])[] => {
  const parts: StoryToken[][] = [[]];
  tokens.forEach((token, index) => {
    const part = parts.at(-1) ?? [];
    const isComma = token.kind === 'sign' && token.text === ',';
    if (!isComma || continues(new Reader(tokens.slice(index + 1, index + 6)), part))
      part.push(token);
    else if (index + 1 < tokens.length) parts.push([]);
  });
  return parts;
};

const NUMBER = /^-?(?:\d+(?:[.,]\d+)?|\.\d+)(?:e[+-]?\d+)?$/;

/** A cursor over the tokens of a line. Its methods throw a syntax error for unexpected tokens. */
export class Reader {
  /** Sentences about what was read in a way that the author may not have meant. */
  readonly notices: string[] = [];
  readonly #tokens: StoryToken[];
  #index = 0;

  constructor(tokens: readonly StoryToken[]) {
    this.#tokens = [...tokens];
  }

  /** The number of tokens consumed. */
  get position(): number {
    return this.#index;
  }

  /** Returns the tokens consumed since an earlier position, separated by spaces. */
  typedSince(position: number): string {
    return this.#tokens
      .slice(position, this.#index)
      .map(({ text }) => text)
      .join(' ');
  }

  /** Returns the next token, or one further ahead; null at the end. */
  peek(ahead = 0): StoryToken | null {
    return this.#tokens[this.#index + ahead] ?? null;
  }

  /** Returns the next token as typed if it is a bare word, and otherwise null. */
  word(): string | null {
    const token = this.peek();
    return token?.kind === 'word' ? token.text : null;
  }

  /** Returns a bare word or sign in lower case, with plain dashes and no trailing punctuation. */
  keyword(ahead = 0): string | null {
    const token = this.peek(ahead);
    return token?.kind === 'word' || token?.kind === 'sign' ? normalizeKeyword(token.text) : null;
  }

  /** Consumes the next token if it is one of these keywords or signs, ignoring case. */
  take(...keywords: readonly string[]): boolean {
    const next = this.keyword();
    const isMatch = keywords.some((keyword) => keyword.toLowerCase() === next);
    if (isMatch) this.#index++;
    return isMatch;
  }

  /** Inserts tokens to be read next. */
  insert(tokens: readonly StoryToken[]): void {
    this.#tokens.splice(this.#index, 0, ...tokens);
  }

  /** Consumes a number of tokens. */
  skip(count: number): void {
    this.#index += count;
  }

  /** Replaces the next word by the matches of a global pattern, if `accepts` the first of them. */
  splitWord(pattern: RegExp, accepts: (first: string) => boolean = () => true): void {
    const pieces = this.keyword()?.match(pattern) ?? [];
    if (pieces.length < 2 || pieces.length > 12 || !accepts(pieces[0] ?? '')) return;
    this.#tokens.splice(
      this.#index,
      1,
      ...pieces.map((text): StoryToken => ({ kind: 'word', text })),
    );
  }

  /** Consumes any token. `what` describes it for the error message. */
  next(what: string): StoryToken {
    const token = this.peek() ?? this.fail(what);
    this.#index++;
    return token;
  }

  /** Reads a bare or quoted word exactly as typed. */
  text(what: string): string {
    const kind = this.peek()?.kind;
    return kind === 'word' || kind === 'text' ? this.next(what).text : this.fail(what);
  }

  /** Reads a name, corrected to its spelling in `known` unless it is quoted. It may be several words. */
  name(what: string, known: readonly string[] = []): string {
    for (let count = 7; count > 0; count--) {
      const words = this.#tokens.slice(this.#index, this.#index + count);
      if (
        words.length < count ||
        words.some(({ kind, text }) => kind !== 'word' || !/\w/.test(text))
      )
        continue;
      const found = findName(words.map(({ text }) => text).join(' '), known);
      if (found === undefined) continue;
      this.skip(count);
      return found;
    }
    return this.text(what);
  }

  /** Reads one of `choices` or a synonym, and suggests the closest for any other word. */
  choice<Choice extends string>(
    noun: string,
    choices: readonly Choice[],
    synonyms: Readonly<Record<string, Choice>> = {},
  ): Choice {
    const typed = this.word() ?? this.fail(`the ${noun} (${choices.join(', ')})`);
    const found = findChoice(typed, choices, synonyms);
    if (found === undefined)
      throw new StorySyntaxError(unknownName(noun, typed, choices, Object.keys(synonyms)));
    this.#index++;
    return found;
  }

  /** Consumes a required keyword or sign. */
  expect(keyword: string, example: string): void {
    if (!this.take(keyword)) this.fail(`"${keyword}" (as in: ${example})`);
  }

  /** Reads a keyword that matches a pattern. */
  matching(pattern: RegExp, what: string): string {
    const word = this.keyword();
    if (word === null || !pattern.test(word)) return this.fail(what);
    this.#index++;
    return word;
  }

  /** Returns whether a number comes next, in digits or as a word up to "ten". */
  isNumberNext(): boolean {
    const word = this.keyword() ?? '';
    return NUMBER.test(word) || NUMBER_WORDS.includes(word);
  }

  /** Reads a number within inclusive bounds. */
  number(what: string, minimum: number, maximum: number): number {
    if (!this.isNumberNext()) this.fail(what);
    const word = this.keyword() ?? '';
    const value = NUMBER.test(word) ? Number(normalizeNumber(word)) : NUMBER_WORDS.indexOf(word);
    if (value < minimum || value > maximum) this.fail(what);
    this.#index++;
    return value;
  }

  /** Reads an integer within inclusive bounds. */
  whole(what: string, minimum: number, maximum: number): number {
    const value = this.number(what, minimum, maximum);
    if (!Number.isInteger(value))
      throw new StorySyntaxError(`Expected ${what} but found "${value}".`);
    return value;
  }

  /** Reads a probability: `0.1` or `10%`. */
  probability(): number {
    const what = 'a probability from 0 to 1, or a percentage such as 10%,';
    this.splitWord(/%|[^%]+/g);
    if (!['%', 'percent'].includes(this.keyword(1) ?? '')) return this.number(what, 0, 1);
    const percent = this.number(what, 0, 100);
    this.#index++;
    // Rounded, so that 0.7% is exactly the number 0.007.
    return Number((percent / 100).toPrecision(15));
  }

  /** Requires the end of the tokens, apart from closing punctuation. */
  end(after: string, hint = 'Separate items with commas, and put text in quotes.'): void {
    this.take('.', ';');
    const token = this.peek();
    if (token !== null)
      throw new StorySyntaxError(`Unexpected ${excerpt(token.text)} after ${after}. ${hint}`);
  }

  /** Throws an error that says what was expected here. */
  fail(what: string): never {
    const token = this.peek();
    throw new StorySyntaxError(
      `Expected ${what} but found ${token === null ? 'nothing' : excerpt(token.text)}.`,
    );
  }
}

/** Finds the choice that a word names directly, by a synonym, or in the third person (`crashes`). */
export const findChoice = <Choice extends string>(
  word: string,
  choices: readonly Choice[],
  synonyms: Readonly<Record<string, Choice>>,
): Choice | undefined => {
  for (const form of [word, word.replace(/s\W?$/i, ''), word.replace(/es\W?$/i, '')]) {
    const found = findName(form, choices) ?? synonyms[findName(form, Object.keys(synonyms)) ?? ''];
    if (found !== undefined) return found;
  }
  return undefined;
};

/** A story is too long. Every later line fails in the same way, so only the first is reported. */
export class StoryLimitError extends StorySyntaxError {}

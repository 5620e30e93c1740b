import { ASSIGNMENT, normalizePunctuation, normalizeSpaces } from '../../text/characters.ts';
import { isStrayKey, isStrayValue } from '../../text/stray-punctuation.ts';

/* Logs and writes as slides and exams write them (docs/story-reference.md). */

/** A key and the value that is written to it. */
export interface KeyValueWrite {
  readonly key: string;
  readonly value: string;
}

/** An entry as it was typed. One without numbers and command is an empty slot. */
export interface TypedEntry {
  readonly text: string;
  /** An epoch, or the two halves of `2.1` or `(2, 1)`. */
  readonly numbers: readonly number[];
  readonly isDotted?: boolean;
  /** Null for a no-op. */
  readonly command?: KeyValueWrite | null;
  readonly slot?: number;
}

const WRITE = new RegExp(
  `^(?:(?:put|set|write) )?([^ =]{1,200}?) ?${ASSIGNMENT.source} ?([^ =]+)$`,
  'i',
);

const tidy = (text: string): string => normalizeSpaces(text).replace(/\s+/g, ' ').trim();

const unquote = (value: string): string => value.replace(/^["'“‘](.+)["'”’]$/, '$1');

/** Reads `x=7`, `put x := 7` or `x ← 7`. Returns null for anything else, and for stray punctuation. */
export const readWrite = (text: string): KeyValueWrite | null => {
  const [, key, typed] = WRITE.exec(tidy(text)) ?? [];
  const value = typed && unquote(typed);
  return key === undefined ||
    value === undefined ||
    isStrayKey(key) ||
    isStrayValue(value) ||
    /[,;|]$/.test(value)
    ? null
    : { key, value };
};

const PLAIN = String.raw`[^ ,;|=()[\]{}⟨⟩<>"]`;
const TOKEN = new RegExp(
  [
    String.raw`(?:put|set|write|w)\((?<callKey>\w+), ?(?<callValue>[\w-]+)\)`,
    String.raw`(?:(?:put|set|write) )?(?<key>(?:(?!:)${PLAIN}){1,64}?) ?${ASSIGNMENT.source} ?(?:"(?<quoted>[^"]*)"|(?<value>${PLAIN}+(?:\(\w*\))?))`,
    String.raw`(?<first>\d{1,15})(?:(?<joint>[.:])(?<second>\d{1,15}))?(?![\p{L}\d.=])(?::(?= ?\p{L}))?`,
    String.raw`@(?<slot>\d{1,15})`,
    `(?<empty>[-–—_⊥∅]|null)(?!${PLAIN})`,
    String.raw`(?<name>\p{L}[\p{L}\d_'-]*)(?!${PLAIN})`,
    String.raw`(?<open>[([{⟨<])|(?<close>[)\]}⟩>])|(?<separator>[,;|])|[ "]`,
  ].join('|'),
  'iuy',
);

/** The key to which a named command, such as `add`, is written. */
const COMMAND_KEY = 'cmd';
const NO_OP = /^no-?op$|^nop$/i;
/** These words need arguments, so they cannot be the names of commands. */
const NOT_A_NAME = /^(?:put|set|write|get|read|term|epoch|view|ballot|index|slot)$/i;

type Token = Partial<TypedEntry> & {
  readonly text: string;
  readonly sign?: 'open' | 'close' | 'separator';
};

const tokenOf = (
  text: string,
  groups: Readonly<Record<string, string | undefined>>,
): Token | null => {
  const { callKey, callValue, key = callKey, quoted, value = quoted ?? callValue } = groups;
  const { first, joint, second, slot, name } = groups;
  if (key !== undefined && value !== undefined)
    return isStrayKey(key) ? null : { text, command: { key, value: unquote(value) } };
  if (first !== undefined)
    return {
      text,
      numbers: [first, ...(second ? [second] : [])].map(Number),
      isDotted: joint === '.',
    };
  if (slot !== undefined) return { text, slot: Number(slot) };
  if (name !== undefined)
    return NOT_A_NAME.test(name)
      ? null
      : { text, command: NO_OP.test(name) ? null : { key: COMMAND_KEY, value: name } };
  const sign = (['open', 'close', 'separator'] as const).find((each) => groups[each]);
  return sign === undefined ? { text } : { text, sign };
};

const tokenize = (text: string, fail: (typed: string) => never): readonly Token[] => {
  const tokens: Token[] = [];
  for (let offset = 0; offset < text.length; offset = TOKEN.lastIndex) {
    TOKEN.lastIndex = offset;
    const found = TOKEN.exec(text);
    const token = found && tokenOf(found[0], found.groups ?? {});
    if (token === null) fail(text.slice(text.lastIndexOf(' ', offset) + 1).replace(/,? .*/, ''));
    if (!/^[ "]$/.test(token.text)) tokens.push(token);
  }
  return tokens;
};

/** Returns whether an entry stands for an empty slot. */
export const isEmptySlot = ({ numbers = [], command, slot }: Token): boolean =>
  numbers.length === 0 && command === undefined && slot === undefined;

/** Combines two parts of an entry, or returns null if both give the same thing. */
const combine = (one: Token, other: Token, maxNumbers: number): TypedEntry | null => {
  const numbers = [...(one.numbers ?? []), ...(other.numbers ?? [])];
  const repeats = (['command', 'slot'] as const).some((part) => part in one && part in other);
  return repeats || (one.numbers?.length && other.numbers?.length && numbers.length > maxNumbers)
    ? null
    : { ...one, ...other, numbers, text: `${one.text} ${other.text}` };
};

const textOf = (tokens: readonly Token[]): string =>
  tokens
    .map(({ text }) => text)
    .join(' ')
    .replace(/ (?=[,)\]}⟩>])|(?<=[([{⟨<,]) /g, '');

/** Reads the tokens between two brackets as one entry, or returns null if they are not one. */
const tupleOf = (tokens: readonly Token[]): TypedEntry | null => {
  const entry = tokens
    .slice(1, -1)
    .filter(({ sign }) => sign !== 'separator')
    .reduce<TypedEntry | null>(
      (sum, token) => sum && (token.sign || isEmptySlot(token) ? null : combine(sum, token, 2)),
      { text: '', numbers: [] },
    );
  return entry && { ...entry, text: textOf(tokens) };
};

/** Removes the brackets around a whole log. Those around a single entry, such as `(1, 1)`, stay. */
const unwrap = (tokens: readonly Token[]): readonly Token[] => {
  let depth = 0;
  const end = tokens.findIndex(({ sign }) => {
    depth += Number(sign === 'open') - Number(sign === 'close');
    return depth === 0;
  });
  const tuple = end > 0 && end === tokens.length - 1 ? tupleOf(tokens) : undefined;
  const isList = tuple === null || (tuple && /^[[{]/.test(tuple.text) && tuple.numbers.length > 1);
  return isList ? tokens.slice(1, -1) : tokens;
};

/**
 * Splits a log into its entries. `epochWord` is the protocol's word for an epoch, which may label each one, as
 * in `term 1` or `t1`. `fail` is called with any text that is not understood.
 */
export const splitLog = (
  log: string,
  epochWord: string,
  fail: (typed: string) => never,
): readonly TypedEntry[] => {
  const text = tidy(normalizePunctuation(log));
  // In `1 v1, 1 v2`, the labels are commands.
  const label = String.raw`(?:${epochWord} ?[:=]? ?|${epochWord[0]})(?=\d+(?![\p{L}\d=]))`;
  const isLabelled = new RegExp(String.raw`^[^\p{L}\d]*${label}`, 'iu').test(text);
  const bare = isLabelled
    ? text.replace(new RegExp(`(?<=^|[,;|([{⟨<]|[^=←-] )${label}`, 'giu'), '')
    : text;
  const tokens = unwrap(tokenize(bare, fail));
  const entries: TypedEntry[] = [];
  let isSeparated = true;
  for (let index = 0; index < tokens.length; index++) {
    let token: Token = tokens[index] ?? fail(text);
    if (token.sign === 'separator') {
      if (isSeparated && index > 0) entries.push({ text: token.text.repeat(2), numbers: [] });
      isSeparated = true;
      continue;
    }
    if (token.sign === 'close') fail(`${tokens[index - 1]?.text ?? ''}${token.text}`);
    if (token.sign === 'open') {
      const rest = tokens.slice(index, index + 12);
      const group = rest.slice(0, rest.findIndex(({ sign }) => sign === 'close') + 1);
      token = (group.length > 0 && tupleOf(group)) || fail(textOf(group.length > 0 ? group : rest));
      index += group.length - 1;
    }
    const last = isSeparated ? undefined : entries.at(-1);
    // An epoch starts an entry, unless it is in brackets after a command: `x=7 (2)`.
    const continues =
      last !== undefined &&
      !isEmptySlot(last) &&
      !isEmptySlot(token) &&
      !/^\d/.test(token.numbers ? token.text : '');
    const joined = continues ? combine(last, token, 0) : null;
    if (joined === null) entries.push({ numbers: [], ...token });
    else entries[entries.length - 1] = joined;
    isSeparated = false;
  }
  return entries;
};

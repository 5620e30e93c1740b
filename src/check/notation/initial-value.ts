import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import { blankBullet, type HistoryTextLine } from './lines.ts';
import { readValue, scanOperations, VALUE } from './operations.ts';

const KEYWORD =
  /\binit(?:ial(?:ly|i[sz]ed)?)?\b|\b(?:start|begin)s? (?:at|with|as|out)\b|\boriginally\b|\b(?:at|in) the (?:start|beginning)\b|\b(?:starting|default|original) values?\b|^\W*assum.*(?:\b(?:is|are|holds?|values?) |= ?)-?\d/i;
const EQUATIONS = /^\s*\(?\p{L}(?: ?= ?\p{L})* ?= ?-?\d+(?:[,;] ?\p{L} ?= ?-?\d+)*\)?[.;]?\s*$/u;
const ASSIGNED = new RegExp(`= ?(${VALUE})(?! ?=|[\\p{L}\\p{N}])`, 'gu');
const STATED =
  /(?:\b(?:is|are|to|at|as|with|of|values?|holds?|contains?|init\w*)\b:?|:) ?(-?\d+(?:\.\d+)?|zero|nil|null|none|empty|⊥|∅)(?![\p{L}\p{N}])/giu;
const ONLY_VALUE = new RegExp(`^init\\w*(?: values?)? ?:? ?(${VALUE})\\.?$`, 'iu');
/** A row whose note mentions the initial value is still a row. */
const TABLE_ROW =
  /(?:^|[,;|&\t]| {2}) ?"?(?:[rw]|read|write|get|put|set|cas|op|operation)(?:[ (][^,;|&\t]*)?"?(?:[,;|&\t]| {2})/i;
const CHAIN = new RegExp(
  String.raw`((?:\p{L}\w* ?(?::?=|(?:is initially|is|starts at) ) ?)+)(${VALUE})`,
  'gu',
);

/** The initial value of each register. */
export type InitialValues = ReadonlyMap<string, string | null>;

/** Returns whether a line states the initial value, as `initially 0` and `x = y = 0` do. */
export const statesInitialValue = ({ text }: HistoryTextLine): boolean =>
  text.length < 500 &&
  !/^\s*#/.test(text) &&
  (KEYWORD.test(text) || EQUATIONS.test(text)) &&
  !TABLE_ROW.test(text) &&
  !scanOperations(text).operations.some((operation) => /[([]|^[rw]\p{L}\d/iu.test(operation.text));

const valuesIn = ({ number, text: typed }: HistoryTextLine): readonly (string | null)[] => {
  const text = blankBullet(typed)
    .replace(/\s+/g, ' ')
    .replace(/[,; ]+$/, '')
    .trim();
  const only = ONLY_VALUE.exec(text);
  const matches = only === null ? [...text.matchAll(ASSIGNED), ...text.matchAll(STATED)] : [only];
  if (matches.length === 0)
    throw new BadInput(number, `found no initial value in ${excerpt(text)}; write "initially 0"`);
  return matches.map(([, word = '']) =>
    readValue(word.replace(/^zero$/i, '0').replace(/^empty$/i, 'nil')),
  );
};

/** Returns the registers to which a statement of one initial value is limited; none if it is about all. */
const namedKeys = (
  lines: readonly HistoryTextLine[],
  keys: ReadonlySet<string>,
): readonly string[] => {
  const text = lines.map((line) => blankBullet(line.text)).join(' ');
  if (keys.has('') || /\b(?:all|every\w*|each|both|others?)\b/i.test(text)) return [];
  return [...text.matchAll(/\b(?!a (?:value|default))\p{L}[\p{L}\p{N}_]*(?=( ?:?=)?)/gu)].flatMap(
    ([word, sign]) =>
      [word, word.toLowerCase(), word.toUpperCase()].find((each) => keys.has(each)) ??
      (sign && word.length === 1 ? word : []),
  );
};

/**
 * Reads the value with which every register starts, or those of the registers that are named: null for none, and undefined if no line states it.
 * @throws BadInput if the lines contradict each other
 */
export const readInitialValue = (
  lines: readonly HistoryTextLine[],
  keys: ReadonlySet<string>,
): InitialValues | string | null | undefined => {
  const stated = lines.flatMap((line) => valuesIn(line).map((value) => ({ line, value })));
  const other = stated.find(({ value }) => value !== stated[0]?.value);
  if (other === undefined) {
    const [value, named] = [stated[0]?.value, namedKeys(lines, keys)];
    // The other registers start at 0 or empty anyway.
    if (value === undefined || value === '0' || named.length === 0) return value;
    return new Map(named.map((key) => [key, value]));
  }
  const chains = lines.flatMap(({ text }) => [...text.matchAll(CHAIN)]);
  const pairs = chains.flatMap(([, keys = '', value = '']) =>
    (keys.match(/\p{L}\w*(?= ?:?=| is | starts )/gu) ?? []).map(
      (key) => [key, readValue(value)] as const,
    ),
  );
  if (chains.length === stated.length && new Map(pairs).size === pairs.length)
    return new Map(pairs);
  throw new BadInput(
    other.line.number,
    `${excerpt(other.line.text.trim())} gives a second initial value; write "initially 0", or "initially x = 1, y = 2"`,
  );
};

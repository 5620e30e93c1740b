import type { Written } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isAmbiguous, TOKEN } from '../../text/name-tokens.ts';
import { segmentsOf } from '../../text/prose.ts';

/** A node, value or epoch that a caption names. `start` is an index into the caption. */
export type CaptionMention = { readonly start: number; readonly text: string } & (
  | { readonly kind: 'node' }
  /** A value. `chip` is the value's text on the stage, if the caption writes it differently. */
  | { readonly kind: 'value'; readonly chip?: string }
  /**
   * A written value without its key. It identifies no single chip on the stage, and may be an ordinary word such as
   * `new`.
   */
  | { readonly kind: 'verbatim' }
  | { readonly kind: 'epoch'; readonly epoch: number }
);

/** The names that a caption can link to something on the stage. */
export interface MentionableNames {
  readonly nodes: readonly NodeId[];
  /** Values that are written without a key: `attack`, `B1`. */
  readonly values: readonly string[];
  readonly epochWord: string;
  /** The user's writes, whose values can be any text: `greeting=hello world`. */
  readonly writes?: readonly Written[];
}

const findTokens = (caption: string, known: MentionableNames): readonly CaptionMention[] =>
  [...caption.matchAll(TOKEN)].flatMap(({ 0: text, index: start }): CaptionMention[] => {
    // If the user has also written a node's name, such as `n2`, as a value, the word could mean either, so it links to
    // neither.
    if (known.nodes.includes(text))
      return [
        {
          kind: known.writes?.some(({ value }) => value === text) ? 'verbatim' : 'node',
          start,
          text,
        },
      ];
    if (text.includes('=') || (known.values.includes(text) && !isAmbiguous(text)))
      return [{ kind: 'value', start, text }];
    if (text.toLowerCase() !== known.epochWord) return [];
    const number = /^\s\d+(?![.,]?\w)/.exec(caption.slice(start + text.length))?.[0];
    return number === undefined
      ? []
      : [{ kind: 'epoch', start, text: text + number, epoch: Number(number) }];
  });

/** Matches a written number as a checker's verdict spells it: `x = 1` or `the write of 1`. */
const SPELLED_NUMBER = /(?:(?<=\bwrite of )|\b(\w+) = )(\d+)(?![.,]?\w)/g;

const findSpelledWrites = (
  caption: string,
  { writes = [] }: MentionableNames,
): readonly CaptionMention[] =>
  [...caption.matchAll(SPELLED_NUMBER)].flatMap(({ 0: text, 1: key, 2: value, index: start }) => {
    const matching = writes.filter(
      (each) => each.value === value && (key ?? each.key) === each.key,
    );
    const [chip, other] = new Set(matching.map((each) => `${each.key}=${each.value}`));
    return chip === undefined || chip.startsWith('=') || other !== undefined
      ? []
      : { kind: 'value' as const, start, text, chip };
  });

const overlaps = (one: CaptionMention, other: CaptionMention): boolean =>
  one.start < other.start + other.text.length && other.start < one.start + one.text.length;

const isBare = (text: string, { values, writes = [] }: MentionableNames): boolean =>
  !values.includes(text) &&
  writes.some(({ key, value }) => value === text && (key !== '' || /^\w+$/.test(text)));

const endOf = ({ start, text }: CaptionMention): number => start + text.length;

/** Finds the nodes, values and epochs in a caption, in order. */
export const findMentions = (
  caption: string,
  known: MentionableNames,
): readonly CaptionMention[] => {
  const tokens = findTokens(caption, known);
  const written = segmentsOf(caption, known.writes ?? []).flatMap(
    ({ isValue, start, text }): CaptionMention | [] =>
      isValue ? { kind: isBare(text, known) ? 'verbatim' : 'value', start, text } : [],
  );
  // Keep a token that fully contains written values, as `x=1,2` does. Drop a token that only partly overlaps one.
  const whole = tokens.filter((token) =>
    written.every(
      (value) =>
        !overlaps(token, value) || (token.start <= value.start && endOf(token) >= endOf(value)),
    ),
  );
  const named = [
    ...whole,
    ...written.filter((value) => !whole.some((token) => overlaps(token, value))),
  ];
  const spelled = findSpelledWrites(caption, known).filter(
    (value) => !named.some((each) => overlaps(each, value)),
  );
  return [...named, ...spelled].sort((one, other) => one.start - other.start);
};

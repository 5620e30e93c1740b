import type { CharacterSpan } from '../../sim/changes/blank.ts';
import { normalizeLetters, normalizePunctuation, normalizeSpaces } from '../../text/characters.ts';
import { FormulaError } from './formula-error.ts';

/** A sign, or else a name or number, in its standard spelling. */
export interface FormulaToken extends CharacterSpan {
  readonly text: string;
  readonly isSign: boolean;
}

/** A standard spelling, and a pattern for all that people type in its place. */
export type Spelling = readonly [text: string, pattern: string];

const SIGNS: readonly Spelling[] = [
  ['≤', String.raw`<\s*=|=<|[≤⩽≦]|\\leq?\b`],
  ['≥', String.raw`>\s*=|[≥⩾≧]|\\geq?\b`],
  ['≠', String.raw`!==?|=?/=|~=|<>|≠|=\u0338|\u0338\s*=|\\neq?\b|is\s+not\b`],
  ['=', String.raw`={1,3}|≡|is\b`],
  ['∉', String.raw`∉|∈\u0338|\\?not\s*in\b`],
  ['∈', String.raw`[∈∊]|\\?in\b`],
  ['and', String.raw`&&?|[∧⋀]|/\\|(?:and|\\land|\\wedge)\b`],
  ['or', String.raw`\|\|(?!\|\|?\s)|[∨⋁]|\\/|(?:or|\\lor|\\vee)\b`],
  ['not', String.raw`[!¬~]|(?:not|\\lnot|\\neg)\b`],
  ['if', String.raw`if\b`],
  ['then', String.raw`\?|then\b`],
  ['else', String.raw`:(?!=)|else\b`],
  ['-', '[-–—]'],
  ['*', String.raw`[*×·⋅∗]|\\(?:times|cdot)\b`],
  ['//', String.raw`//|div\b`],
  ['/', '[/÷∕⁄]'],
  ['%', String.raw`%|mod\b`],
  ['|', '[|∣]'],
  ['(', '[(⟨]'],
  [')', '[)⟩]'],
  ['.', String.raw`\.(?!\d)`],
  ...[...'<>+,[]{}⌊⌋⌈⌉'].map((sign): Spelling => [sign, `\\${sign}`]),
];

const CONSTANTS: readonly Spelling[] = [
  ['true', String.raw`(?:true|always)\b`],
  ['false', String.raw`(?:false|never)\b`],
  ['none', String.raw`(?:none|null|nil)\b|⊥`],
  ['∅', String.raw`[∅Ø]|\{\s*\}`],
];

/** Returns the pattern of a name, in which spaces and underscores are optional: `last index` matches `lastIndex`. */
export const patternOf = (name: string): string =>
  (name.match(/[A-Z]?[a-z]+|\S/g) ?? [])
    .map((part) => part.replace(/\W/, '\\$&'))
    .join('[\\s_]*')
    .replace(/\w$/, '$&\\b');

/** Replaces unusual characters, and returns where each remaining one was typed. Quotes count as spaces. */
const normalize = (
  formula: string,
): { readonly text: string; readonly spans: readonly CharacterSpan[] } => {
  const spans: CharacterSpan[] = [];
  const text = formula.replace(/./gsu, (typed, start: number) => {
    const plain = normalizeLetters(normalizePunctuation(normalizeSpaces(typed)));
    spans.push(...plain.split('').map(() => ({ start, end: start + typed.length })));
    return plain.replace(/["'`$]/, ' ');
  });
  return { text, spans };
};

const matchersOf = (spellings: readonly Spelling[], isSign: boolean) =>
  spellings.map(([text, pattern]) => ({
    text,
    isSign,
    pattern: new RegExp(`^(?:${pattern})`, 'i'),
  }));

/** Splits a formula into tokens. A name may have spaces and brackets, so the longest match wins. */
export const tokenize = (formula: string, names: readonly Spelling[]): readonly FormulaToken[] => {
  const { spans, text } = normalize(formula);
  const matchers = [
    ...matchersOf([...names, ...CONSTANTS], false),
    ...matchersOf(SIGNS, true),
    { text: null, isSign: false, pattern: /^(?:\d*\.?\d+|[\p{L}_][\p{L}\w]*)/u },
  ];
  const tokens: FormulaToken[] = [];
  for (let rest = text.trimStart(); rest !== ''; ) {
    const { matcher, typed } = matchers
      .map((each) => ({ matcher: each, typed: each.pattern.exec(rest)?.[0] ?? '' }))
      .reduce((best, each) => (each.typed.length > best.typed.length ? each : best));
    const index = text.length - rest.length;
    const start = spans[index]?.start ?? 0;
    const end = spans[index + Math.max(0, typed.length - 1)]?.end ?? 0;
    if (rest.startsWith('=>'))
      throw new FormulaError({ start, end: end + 1 }, 'Write ">=" for "at least".');
    if (rest.startsWith(':='))
      throw new FormulaError({ start, end: end + 1 }, 'A formula cannot assign. Compare with "=".');
    if (typed === '')
      throw new FormulaError(
        { start, end },
        `A formula cannot contain "${formula.slice(start, end)}".`,
      );
    tokens.push({ text: matcher.text ?? typed, isSign: matcher.isSign, start, end });
    rest = rest.slice(typed.length).trimStart();
  }
  return tokens;
};

import {
  BULLET,
  excerpt,
  normalizeLetters,
  normalizeLineBreaks,
  normalizePunctuation,
  normalizeSpaces,
} from '../../text/characters.ts';
import { isCommentLine } from '../../text/comments.ts';
import { blankFrontMatter, isFence } from '../../text/document.ts';
import { spaces } from '../../text/spaces.ts';

/** A line of a typed history, without its markup. Its characters keep their columns. */
export interface HistoryTextLine {
  readonly number: number;
  readonly text: string;
}

const TAB_COLUMNS = 8;
const ROLE = 'process|proc|client|thread|node|session|server|replica|user|cpu|core';
const NAME = String.raw`[\p{L}\p{N}][\p{L}\p{N}_'′]{0,19}`;
const WITH_COLON = new RegExp(String.raw`^\s*(${NAME}(?:[ -]${NAME}){0,3}) {0,20}:(?!=)`, 'u');
const WITHOUT_COLON = new RegExp(
  String.raw`^\s*[[(<]?((?:(?:${ROLE}) )?${NAME})(?:[\])>.]| ?=| [-–—](?= ))?(?=[\s|├]|[-─]{2}|$)`,
  'iu',
);
const PROCESS = new RegExp(
  String.raw`^(?:[pcnts]_?[\d₀-₉]+|(?:${ROLE}) ?(?:\p{L}?\d+|\p{L}))$`,
  'iu',
);
const FONT =
  /\\(?:text\w*|math\w+|emph|operatorname)\{([^{}]*)\}|\{\\(?:bf|tt|it|sf|sc) ([^{}]*)\}/g;

/** A comment ends with its cell. */
const TRAILING_COMMENT = /\s(?:\/\/|# (?! *[|&]| +T\d))[^|\t]*|\s% (?!\d).*/g;

const withoutLatex = (text: string): string =>
  text
    .replace(/\\(?:begin|end|cline|cmidrule|label)(?:\{[^{}]*\}|\[\w*\])*(?:\{.*\})?/g, '')
    .replace(/\\(?:hline|(?:top|mid|bottom)rule|centering|left|right)\b|\\[[\]()]/g, '')
    .replace(/_\{(\w+)\}/g, '_$1')
    .replace(FONT, '$1$2')
    .replace(FONT, '$1$2')
    .replace(/_\{(\w+)\}/g, '_$1')
    .replace(/\\(?=[_#])|\\vdots\b/g, '')
    .replace(/\\(?:times|cdot|ast)\b/g, '*')
    // Spaces in place of these dollars would part a call from its arguments.
    .replace(/(?<=[\w(])\$(?=[\w()])/g, '')
    .replace(/\\(?:bot|perp|emptyset)\b/g, '⊥')
    .replace(/\\(q?)quad\b/g, (_, double) => (double ? '        ' : '    '))
    .replace(/\\[,;: ]|~/g, ' ');

/** A cell that holds only an amount of dollars. */
const PRICE =
  /(?<=[,;|\t] {0,20}"?| {2})(?:[A-Z-]{0,2}\$\d[\d.,]{0,20}[kM]?|\d[\d.]{0,20}\$)(?="? {0,20}(?:[,;|\t]|$)| {2})/g;

/** Dollar signs enclose formulas, unless all of a line's belong to prices. */
const hasOnlyPrices = (text: string): boolean =>
  text.includes('$') && !/[\\$]/.test(text.replace(PRICE, ''));

const withoutMarkup = (text: string, keepsDollars: boolean): string =>
  (/[\\$]/.test(text) && !keepsDollars ? withoutLatex(text) : text)
    .replace(/<br ?\/?>/gi, '; ')
    .replace(/(?<![\w*])\*(\w+(?:\(\w+\))?)\*(?![\w*])/g, ' $1 ')
    .replace(/&nbsp;/g, ' ')
    .replace(/<\/?(?:sub|b|i|code|strong|em)>/g, '')
    .replace(TRAILING_COMMENT, spaces)
    .replace(/^[ >]{0,20}>|\*\*|`/g, spaces)
    .replace(/\$/g, keepsDollars ? '$$' : ' ')
    .replace(/[│┃║¦]/g, '|')
    .replace(/[━═]/g, '─')
    // The ends of a bar may be drawn as dots.
    .replace(/(?<![^\s─-])[o+*•●○](?=[-─]{2})|(?<=[-─]{2})[o+*•●○](?![^\s─-])/g, '|');

/** Returns whether a line is only dashes: a rule, or the bars of the line next to it. */
export const isDashes = (text: string): boolean => /^[-_=─\s]+$/.test(text);

/** Splits a text into lines, without front matter, fences, comments and blank lines. */
export const splitLines = (raw: string, keepsPrices = false): readonly HistoryTextLine[] => {
  const hasSemicolonHeading = /^[^;\n()]{0,40}(?:;[^;\s()][^;\n()]{0,40}){1,100}$/m.test(
    raw
      .slice(0, 10_000)
      .replace(/^;+[^;\n]*$/gm, '')
      .replace(/; (?=[TP]\d)/g, ';'),
  );
  return normalizePunctuation(
    normalizeSpaces(blankFrontMatter(normalizeLineBreaks(normalizeLetters(raw.normalize('NFC'))))),
  )
    .split('\n')
    .flatMap((line, index) => {
      // A row may start with its separator, or with dashes for an empty cell.
      const isRow =
        /^;+"?[\w.]+[([]|^\s*--(?: ?[|&\t]| {2})/.test(line) ||
        (hasSemicolonHeading && /^\s*;(?!;* \p{L}+ \p{L}{2})/u.test(line));
      const isComment = isCommentLine(line) && !isDashes(line) && !isRow;
      if (isFence(line) || isComment) return [];
      return line.split('\\\\').map((row) => ({
        number: index + 1,
        text: withoutMarkup(row, keepsPrices && hasOnlyPrices(row)),
      }));
    })
    .filter(({ text }) => text.trim() !== '');
};

/** Returns a clause for each comment and each line of front matter, which `splitLines` leaves out. */
export const describeComments = (
  raw: string,
  lines: readonly HistoryTextLine[],
): readonly string[] => {
  const kept = new Set(lines.map(({ number }) => number));
  return normalizeSpaces(normalizeLineBreaks(raw))
    .split('\n')
    .flatMap((line, index) => {
      const isDropped = !kept.has(index + 1) && !isFence(line) && !/^\s*\\/.test(line);
      return (isDropped ? [line] : (line.match(TRAILING_COMMENT) ?? []))
        .filter((text) => /[\p{L}\p{N}]/u.test(text))
        .map((text) => `the comment ${excerpt(text.trim())} on line ${index + 1} is ignored`);
    });
};

/** Replaces tabs by spaces, as an editor shows them. */
export const expandTabs = (text: string): string =>
  text
    .split('\t')
    .reduce(
      (done, part) => done.padEnd((Math.floor(done.length / TAB_COLUMNS) + 1) * TAB_COLUMNS) + part,
    );

/** Replaces the marker of a list item by spaces. */
export const blankBullet = (text: string): string => text.replace(BULLET, spaces);

/** Returns whether a name can only be a process's, as `P1` and `Client A` can. */
export const isProcessName = (name: string): boolean => PROCESS.test(name);

/** Gives `p1`, `P_1` and `P₁` the same name. */
export const normalizeProcess = (name: string): string =>
  name
    .normalize('NFKC')
    .replace(/^(\p{L})_(?=\d)/u, '$1')
    .replace(/^p(?=\d)/, 'P');

/** The name at the start of a line, and the line with spaces in its place. */
export interface Label {
  readonly client: string;
  readonly hasColon: boolean;
  readonly body: string;
}

/** Splits off a leading name such as `P1:` or `Client A`, if there is one. */
export const splitLabel = (text: string): Label | null => {
  const withColon = WITH_COLON.exec(text);
  const [label, name] = withColon ?? WITHOUT_COLON.exec(text) ?? [];
  if (label === undefined || name === undefined) return null;
  const body = spaces(label) + text.slice(label.length);
  return { client: normalizeProcess(name), hasColon: withColon !== null, body };
};

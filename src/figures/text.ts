import { type FontMetrics, measureText, wrapWords } from '../text/text-width.ts';

/** Font sizes in the figure's units, which are CSS pixels or larger. */
export const FONT = { small: 12, normal: 14, large: 16, huge: 22 } as const;

/** Longer text never fits on a line, so the rest is not measured. */
const MAX_CHARACTERS = 200;

const characterWidth = (character: string): number => {
  if (" iljtfr.,:;'()[]-1".includes(character)) return 0.36;
  if ('mwMW%'.includes(character) || character > '\u2000') return 0.88;
  return character >= 'A' && character <= 'Z' ? 0.67 : 0.58;
};

const PLAIN_FONT: FontMetrics = { size: 1, widthOf: characterWidth };

/** Estimates the width of a figure's text without a browser, which keeps layout a pure function. */
export const textWidth = (text: string, size: number): number =>
  measureText(text.slice(0, MAX_CHARACTERS), size, PLAIN_FONT);

/** Shortens text with an ellipsis until it fits a width. */
export const fitText = (text: string, size: number, width: number): string => {
  if (text.length <= MAX_CHARACTERS && textWidth(text, size) <= width) return text;
  let kept = '';
  for (const character of text.slice(0, MAX_CHARACTERS)) {
    if (textWidth(`${kept}${character}…`, size) > width) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
};

/** Returns the first of several wordings that fits a width. If none does, it shortens the first. */
export const fitFirst = (wordings: readonly string[], size: number, width: number): string =>
  wordings.find((each) => fitText(each, size, width) === each) ??
  fitText(wordings[0] ?? '', size, width);

/** Breaks text at spaces into lines that fit a width. */
export const wrapText = (text: string, size: number, width: number): readonly string[] =>
  wrapWords(
    text.split(' ').map((word) => fitText(word, size, width)),
    (line) => textWidth(line, size) <= width,
  );

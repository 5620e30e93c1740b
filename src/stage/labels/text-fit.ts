import { type FontMetrics, measureText } from '../../text/text-width.ts';

/** The stage's smallest font size, in stage units. */
export const SMALL_FONT_SIZE = 14;

/** The font size of a node's role. */
export const ROLE_FONT_SIZE = 15;

/** The font size to pass to `textWidth`, which assumes bold type, to measure the stage's plain text. */
export const PLAIN_FONT_SIZE = 14.5;

const characterWidth = (character: string): number => {
  if (/[ .,:()[\]{}|ijlrtfI1-]/.test(character)) return 5.4;
  if (/[MWmw…→]/.test(character)) return 12.4;
  // East Asian scripts and emoji are at least as wide as they are high.
  if (character >= '\u2e80') return character.length > 1 ? 17.5 : SMALL_FONT_SIZE;
  return /[A-Z]/.test(character) ? 9.4 : 8.2;
};

const BOLD_FONT: FontMetrics = { size: SMALL_FONT_SIZE, widthOf: characterWidth };

/** Estimates the width of bold text on the stage. */
export const textWidth = (text: string, size: number = SMALL_FONT_SIZE): number =>
  measureText(text, size, BOLD_FONT);

/** Text up to this many times wider than its room is condensed. Longer text is shortened. */
export const MAX_TEXT_CONDENSING = 1.25;

const lengthWithin = (text: string, width: number): number => {
  let length = 0;
  let used = 0;
  for (const character of text) {
    used += characterWidth(character);
    if (used > width && length > 0) break;
    length += character.length;
  }
  return length;
};

/** Text broken into lines. `isCut` is true if its end did not fit. */
export interface WrappedText {
  readonly lines: readonly string[];
  readonly isCut: boolean;
}

/** Breaks small text into at most `maxLines` lines, after a space or comma where possible. */
export const wrapText = (text: string, width: number, maxLines: number): WrappedText => {
  const length = lengthWithin(text, width);
  if (length >= text.length) return { lines: [text], isCut: false };
  if (maxLines <= 1) {
    const kept = text.slice(0, lengthWithin(text, width - textWidth('…')));
    return { lines: [`${kept.trimEnd()}…`], isCut: true };
  }
  const space = text.lastIndexOf(' ', length) + 1;
  // Break at the last space if the rest then fits on the next line, so that a vector such as `[1,0,0]` is not split at
  // a comma.
  const keepsWord = space > length / 3 && textWidth(text.slice(space)) <= width;
  const gap = keepsWord ? space : Math.max(space, text.lastIndexOf(',', length - 1) + 1);
  const end = gap > length / 3 ? gap : length;
  const rest = wrapText(text.slice(end), width, maxLines - 1);
  return { ...rest, lines: [text.slice(0, end).trimEnd(), ...rest.lines] };
};

/** The horizontal room for a node's labels, relative to its centre. */
export interface LabelSpan {
  readonly left: number;
  readonly right: number;
}

/** Returns a label's centre x, relative to its node: 0, or as near to 0 as keeps the label within the span. */
export const labelCentreWithinSpan = ({ left, right }: LabelSpan, width: number): number =>
  width > right - left
    ? (left + right) / 2
    : Math.min(Math.max(0, left + width / 2), right - width / 2);

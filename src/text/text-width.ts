/** An estimate of a font's character widths, for layout without a browser. */
export interface FontMetrics {
  /** The font size at which `widthOf` holds. */
  readonly size: number;
  readonly widthOf: (character: string) => number;
}

/** Estimates the width of text at a font size. */
export const measureText = (text: string, size: number, font: FontMetrics): number => {
  let width = 0;
  for (const character of text) width += font.widthOf(character);
  return (width * size) / font.size;
};

/** Joins words into lines, each as long as `fits` allows. A word that is too long has a line to itself. */
export const wrapWords = (
  words: readonly string[],
  fits: (line: string) => boolean,
  separator = ' ',
): readonly string[] => {
  const lines: string[] = [];
  for (const word of words) {
    const joined = `${lines.at(-1)}${separator}${word}`;
    if (lines.length > 0 && fits(joined)) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines;
};

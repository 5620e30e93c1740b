const RIGHT_TO_LEFT = /[\u05d0-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/**
 * Returns `rtl` if at least half of a text's words are in a script such as Hebrew or Arabic. Names with digits do
 * not count. `dir="auto"` goes by the first letter, and so sets a Hebrew caption that begins with `n1` left to right.
 */
export const directionOf = (text: string): 'rtl' | undefined => {
  if (!RIGHT_TO_LEFT.test(text)) return undefined;
  const words = text.split(/\s+/).filter((word) => /\p{L}/u.test(word) && !/[a-z]\d|=/.test(word));
  const count = words.filter((word) => RIGHT_TO_LEFT.test(word)).length;
  return count > 0 && 2 * count >= words.length ? 'rtl' : undefined;
};

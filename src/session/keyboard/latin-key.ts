const PUNCTUATION: Readonly<Record<string, string>> = {
  Period: '.',
  Comma: ',',
  Backslash: '\\',
  Minus: '-',
  Equal: '=',
};

const OTHER_SCRIPT = /^(?!\p{Script=Latin})[\p{L}\p{M}]/u;

/** Returns the character of a physical key on a US keyboard, if a shortcut can use it. */
export const usKeyOf = (code: string): string | undefined =>
  PUNCTUATION[code] ?? /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase();

/** Returns the key that was typed, or for a letter of another script the Latin one on the same key. */
export const latinKeyOf = ({ code, key }: Pick<KeyboardEvent, 'code' | 'key'>): string => {
  // The Hebrew layout has an apostrophe in place of W.
  const isForeign = OTHER_SCRIPT.test(key) || (code === 'KeyW' && /^['׳]$/.test(key));
  return (isForeign && usKeyOf(code)) || key;
};

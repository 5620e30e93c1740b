/* The site's first script and an exported file's loader both run this, in any browser. */

/** The advice for a browser that `isBrowserSupported` rejects. */
export const OLD_BROWSER =
  'This browser is too old for Quorate, which needs Safari or iOS 16.4, Firefox 125, Chrome or Edge 117, or a later version.';

/** Tests the newest feature that the page needs of each engine: Safari's, Firefox's and Chrome's, in this order. */
export const isBrowserSupported = (): boolean => {
  try {
    // biome-ignore lint/complexity/useRegexLiterals: an old browser could not parse a literal
    const hasLookbehind = new RegExp('(?<=a)b').test('ab');
    return hasLookbehind && 'Segmenter' in Intl && CSS.supports('grid-template-columns', 'subgrid');
  } catch {
    return false;
  }
};

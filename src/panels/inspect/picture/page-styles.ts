import { dataUrlOf } from '../diagram/export/png.ts';

const inlineRule = async (rule: CSSRule): Promise<string> => {
  // Evaluate media queries now. The content was laid out in this window, and the exported image has a different size.
  if (rule instanceof CSSMediaRule)
    return matchMedia(rule.conditionText).matches ? inlineRules([...rule.cssRules]) : '';
  const path = rule instanceof CSSFontFaceRule && /url\("?([^")]+)/.exec(rule.cssText)?.[1];
  // A font that is already a data URL needs no fetch. That is the case in an exported HTML file, which is not allowed
  // to fetch anything.
  if (!path || path.startsWith('data:')) return rule.cssText;
  // Offline, a font that the page has never needed may be missing.
  const response = await fetch(
    new URL(path, rule.parentStyleSheet?.href ?? document.baseURI),
  ).catch(() => null);
  return response?.ok ? rule.cssText.replace(path, await dataUrlOf(await response.blob())) : '';
};

const inlineRules = async (rules: readonly CSSRule[]): Promise<string> =>
  (await Promise.all(rules.map(inlineRule))).join('\n');

const listPageRules = (): readonly CSSRule[] =>
  [...document.styleSheets]
    // Skip style sheets from other origins, such as one added by the browser's translator, because their rules cannot
    // be read.
    .filter(({ href }) => href === null || new URL(href).origin === location.origin)
    .flatMap(({ cssRules }) => [...cssRules]);

/** Returns the page's style sheets with their fonts inside, because an image loads no other file. */
export const loadPageStyles = (): Promise<string> => inlineRules(listPageRules());

/** Returns only the rules that hold the page's fonts. */
export const loadFontStyles = (): Promise<string> =>
  inlineRules(listPageRules().filter((rule) => rule instanceof CSSFontFaceRule));

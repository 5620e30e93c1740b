/** The Markdown parser recurses for each level, and overflows the stack at about a thousand. */
const MAX_LEVELS = 100;

const TOO_DEEP = new RegExp(`^\\s*(?:>\\s*|(?:[-*+]|\\d{1,9}[.)])\\s+){${MAX_LEVELS + 1}}`);
const RULE = /^[-*\s]+$/;

/** Finds a line of Markdown, counted from 1, whose lists and quotations are nested too deeply to parse. */
export const findDeepNesting = (
  markdown: string,
): { readonly line: number; readonly message: string } | undefined => {
  const index = markdown.split('\n').findIndex((text) => TOO_DEEP.test(text) && !RULE.test(text));
  const message = `Lists and quotations can be nested ${MAX_LEVELS} deep. Remove the extra markers from the start of this line.`;
  return index < 0 ? undefined : { line: index + 1, message };
};

import type { Blank } from '../../sim/changes/blank.ts';
import { type FormulaSlot, type Listing, linesOf, type PseudocodeLine } from './listing.ts';

const MARKED = /⟦([a-z-]+):([^⟧]*)⟧/;

/** A template tag for pseudocode. It writes each interpolated blank's original formula, marked with its ID. */
export const pseudocode = (
  texts: TemplateStringsArray,
  ...parts: readonly ({ readonly blank: Blank } | string)[]
): string =>
  String.raw(
    { raw: texts },
    ...parts.map((part) =>
      typeof part === 'string' ? part : `⟦${part.blank.id}:${part.blank.original}⟧`,
    ),
  );

/** Removes the marks from a line, and returns where they were. */
export const parseSlots = (marked: string): Pick<PseudocodeLine, 'text' | 'slots'> => {
  const slots: FormulaSlot[] = [];
  let text = marked;
  for (let found = MARKED.exec(text); found !== null; found = MARKED.exec(text)) {
    const [, blank = '', formula = ''] = found;
    slots.push({ blank, start: found.index, end: found.index + formula.length });
    text = text.replace(MARKED, '$2');
  }
  return slots.length === 0 ? { text } : { text, slots };
};

/** Finds the line that has a blank. */
export const lineOfBlank = (listing: Listing, id: string): PseudocodeLine | undefined =>
  linesOf(listing).find(({ slots }) => slots?.some(({ blank }) => blank === id));

import {
  coreOf,
  type Listing,
  linesOf,
  type PseudocodeLine,
  partsOf,
} from '../../kit/algorithm/listing.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Returns true if a pseudocode line has one of these blanks (formulas that the user can retype). */
export const hasEditableFormula = (
  { slots = [] }: PseudocodeLine,
  blanks: readonly string[],
): boolean => slots.some(({ blank }) => blanks.includes(blank));

/** Returns a line's text with the changed formulas in place of the originals. */
export const lineTextWithChangedFormulas = (
  { slots = [], text }: PseudocodeLine,
  changes: Scenario['changes'],
): string =>
  slots.reduceRight(
    (rest, { blank, end, start }) =>
      rest.slice(0, start) + (changes?.[blank] ?? text.slice(start, end)) + rest.slice(end),
    text,
  );

/** Returns a listing for printing, in which each changed line has the original as its comment. */
export const changedListingOf = (listing: Listing, changes: Scenario['changes']): Listing =>
  listing.map((block) => ({
    ...block,
    lines: block.lines.map((line) => {
      const text = lineTextWithChangedFormulas(line, changes);
      return text === line.text ? line : { ...line, text, slots: [], comment: `was: ${line.text}` };
    }),
  }));

/**
 * Returns the core of the pseudocode and its changed parts. The usual comments explain the original algorithm, so in
 * handlers and procedures they are replaced by the original of each changed formula.
 */
export const listingWithOnlyChangedParts = (
  listing: Listing,
  changes: Scenario['changes'] = {},
): Listing => {
  const changed = linesOf(listing).filter((line) => hasEditableFormula(line, Object.keys(changes)));
  const commentOf = ({ slots = [], text }: PseudocodeLine): string | null =>
    slots
      .flatMap(({ blank, end, start }) =>
        blank in changes ? `was: ${text.slice(start, end)}` : [],
      )
      .join('; ') || null;
  return coreOf(listing, partsOf(changed)).map((block) =>
    block.kind === 'on' || block.kind === 'procedure'
      ? { ...block, lines: block.lines.map((line) => ({ ...line, comment: commentOf(line) })) }
      : block,
  );
};

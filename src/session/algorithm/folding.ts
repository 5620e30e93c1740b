import type { ExecutedPseudocode } from '../../kit/algorithm/follow.ts';
import { isSwitchedOff } from '../../kit/algorithm/format.ts';
import {
  isShown,
  type Listing,
  linesOf,
  type PseudocodeBlock,
  type PseudocodeLine,
  partsOf,
} from '../../kit/algorithm/listing.ts';
import type { RuleId } from '../../sim/data/identifiers.ts';
import { hasEditableFormula } from './changed-listing.ts';

/** The places in the pseudocode that the run or the user is pointing to. */
export interface ListingFocus {
  readonly step: ExecutedPseudocode | null;
  readonly chosen: PseudocodeLine | undefined;
  readonly rulesOff: readonly RuleId[];
  /** The IDs of the blanks (editable formulas) that are changed or being edited. */
  readonly blanks?: readonly string[];
}

/**
 * Returns the optional parts of the pseudocode that must be expanded: those that the step ran, and those with the
 * chosen line, a changed formula or a rule that is off.
 */
export const listingPartsToUnfold = (
  listing: Listing,
  { blanks = [], chosen, rulesOff, step }: ListingFocus,
): readonly string[] =>
  partsOf([
    ...(step?.blocks.map(({ heading }) => heading) ?? []),
    ...(step?.lines.map(({ line }) => line) ?? []),
    ...linesOf(listing).filter(
      (line) =>
        line === chosen || isSwitchedOff(line, rulesOff) || hasEditableFormula(line, blanks),
    ),
  ]);

/** Returns the blocks that belong to a part as a whole, or those of the core if `part` is undefined. */
export const listingBlocksOfPart = (listing: Listing, part: string | undefined): Listing =>
  listing.filter(({ heading }) => heading.parts[0] === part);

/**
 * Returns true if a block is expanded by default, even when it is not running: it shows an editable formula, or it is
 * the first handler and no step has run.
 */
export const isBlockInitiallyOpen = (
  listing: Listing,
  block: PseudocodeBlock,
  step: ExecutedPseudocode | null,
  unfolded: readonly string[],
): boolean =>
  block.lines.some((line) => line.slots !== undefined && isShown(line, unfolded)) ||
  (step === null && block === listing.find(({ kind }) => kind === 'on'));

/** Counts the blanks of a part. */
export const countEditableFormulas = (listing: Listing, part: string): number =>
  linesOf(listing).flatMap(({ parts, slots = [] }) => (parts.includes(part) ? slots : [])).length;

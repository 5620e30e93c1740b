import { isSwitchedOff } from '../../kit/algorithm/format.ts';
import { findLine, type Listing, type PseudocodeBlock } from '../../kit/algorithm/listing.ts';
import type { Run } from '../../sim/run/run.ts';
import { hasEditableFormula } from '../algorithm/changed-listing.ts';
import { listingFor } from '../algorithm/find-line.ts';
import { isBlockInitiallyOpen } from '../algorithm/folding.ts';
import { shownAlgorithmStep } from '../algorithm/shown-step.ts';
import type { SessionState } from '../state.ts';

/**
 * Lists the blocks of pseudocode that a slide is about: those that its author has opened, scrolled to or changed. The
 * blocks of the run's current step are included too, unless the author has scrolled to a line.
 */
export const listPseudocodeBlocksOfSlide = (
  listing: Listing,
  run: Run,
  { folds, topLine }: Pick<SessionState, 'folds' | 'topLine'>,
): Listing => {
  const { changes = {}, rulesOff = [] } = run.scenario;
  const variant = listingFor(listing, run.protocol, run.scenario);
  const top = topLine === null ? undefined : findLine(variant, topLine);
  const step = shownAlgorithmStep(run, variant, null);
  const isFollowed = (block: PseudocodeBlock): boolean =>
    top === undefined &&
    (step ? step.blocks.includes(block) : isBlockInitiallyOpen(variant, block, null, []));
  return variant.filter(
    (block) =>
      folds['all'] ||
      folds[block.heading.id] ||
      isFollowed(block) ||
      [block.heading, ...block.lines].some(
        (line) =>
          line === top ||
          hasEditableFormula(line, Object.keys(changes)) ||
          isSwitchedOff(line, rulesOff),
      ),
  );
};

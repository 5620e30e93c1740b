import { type ComponentProps, useMemo, useState } from 'react';
import { isSwitchedOff } from '../../../kit/algorithm/format.ts';
import {
  findLine,
  type Listing,
  linesOf,
  type PseudocodeBlock,
  type PseudocodeLine,
  partsOf,
} from '../../../kit/algorithm/listing.ts';
import { goToNextStepOnLine } from '../../../session/algorithm/actions.ts';
import { hasEditableFormula } from '../../../session/algorithm/changed-listing.ts';
import { useChosenPseudocodeLine } from '../../../session/algorithm/chosen-line.ts';
import { listingFor } from '../../../session/algorithm/find-line.ts';
import { isBlockInitiallyOpen, listingPartsToUnfold } from '../../../session/algorithm/folding.ts';
import { useFormulaDrafts } from '../../../session/algorithm/formula-drafts.ts';
import { type AlgorithmStep, shownAlgorithmStep } from '../../../session/algorithm/shown-step.ts';
import { switchRule } from '../../../session/setup/apply-setup.ts';
import { scenarioWithPendingSetupOf } from '../../../session/setup/wanted-scenario.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { type Blank, blanksOf } from '../../../sim/changes/blank.ts';
import { type DecidingStep, decidingStepsOf } from '../../../sim/changes/deciding-step.ts';
import type { RuleId } from '../../../sim/data/identifiers.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import type { Run } from '../../../sim/run/run.ts';
import { slugOf } from '../../../text/slug.ts';
import { usePseudocodeAutoScroll } from './use-pseudocode-auto-scroll.ts';

const foldOfPart = (part: string): string => `part-${slugOf(part)}`;

/** The state and callbacks shared by all pseudocode blocks in the Algorithm tab. */
export interface PseudocodeViewContext {
  readonly step: AlgorithmStep | null;
  readonly chosen: PseudocodeLine | undefined;
  readonly rules: readonly Rule[];
  readonly rulesOff: readonly RuleId[];
  readonly blanks: readonly Blank[];
  readonly changes: Readonly<Record<string, string>>;
  /** The points in the current step at which an edited formula (a blank) gave a different result from the original. */
  readonly decidingSteps: readonly DecidingStep[];
  /**
   * The names of the optional parts that are shown. An optional part is pseudocode beyond the core algorithm, such as
   * retries.
   */
  readonly unfolded: readonly string[];
  readonly onChoose: (line: PseudocodeLine) => void;
  readonly onSwitch: (rule: RuleId, isOn: boolean) => void;
}

/** The state of the Algorithm view. */
export interface AlgorithmViewState {
  /** The variant of the pseudocode that the run's parameters select. */
  readonly variant: Listing;
  readonly context: PseudocodeViewContext;
  readonly isOpen: (block: PseudocodeBlock) => boolean;
  readonly toggle: (block: PseudocodeBlock) => void;
  /** The names of all optional parts of the pseudocode. */
  readonly parts: readonly string[];
  readonly togglePart: (part: string) => void;
  readonly isAllOpen: boolean;
  readonly toggleAll: () => void;
  /** Makes the listing scroll with the run again. Null unless the user has scrolled the listing to a line. */
  readonly follow: (() => void) | null;
  /** The props of the scrolling list of blocks. */
  readonly list: ComponentProps<'ul'>;
}

/**
 * Returns the state of the Algorithm tab, which follows the run through the pseudocode. A block or an optional part
 * opens while it executes, unless the user has explicitly opened or closed it.
 */
export const useAlgorithmViewState = (run: Run, listing: Listing): AlgorithmViewState => {
  const { protocol, scenario } = run;
  const variant = useMemo(
    () => listingFor(listing, protocol, scenario),
    [listing, protocol, scenario],
  );
  const selection = useSession((state) => state.selection);
  const lineId = useChosenPseudocodeLine((state) => state.lineId);
  const folds = useSession((state) => state.folds);
  const topLine = useSession((state) => state.topLine);
  const [pointedLine, setPointedLine] = useState<string>();
  const [top, pointed] = [topLine, pointedLine].map((id) =>
    id ? findLine(variant, id) : undefined,
  );
  const read = [top, pointed].filter((line) => line !== undefined);
  const isAllOpen = folds['all'];
  const { changes = {}, rulesOff = [] } = useSession(scenarioWithPendingSetupOf) ?? scenario;
  const playCaption = useSession((state) => state.playCaption);
  const step = shownAlgorithmStep(run, variant, selection, playCaption);
  const chosen = lineId === null ? undefined : findLine(variant, lineId);
  const parts = partsOf(linesOf(variant));
  const edited = useFormulaDrafts(({ blank }) => blank?.id);
  const decidingSteps = step === null ? [] : decidingStepsOf(step.record);
  const touched = Object.keys(changes).concat(edited ?? []);
  const needed = listingPartsToUnfold(variant, { step, chosen, rulesOff, blanks: touched });
  const unfolded = parts.filter(
    (part) => folds[foldOfPart(part)] ?? [...needed, ...partsOf(read)].includes(part),
  );
  const isOpen = (block: PseudocodeBlock): boolean =>
    folds[block.heading.id] ??
    ((isAllOpen ?? isBlockInitiallyOpen(variant, block, step, unfolded)) ||
      (step?.blocks.includes(block) ?? false) ||
      [block.heading, ...block.lines].some(
        (line) =>
          line === chosen ||
          read.includes(line) ||
          hasEditableFormula(line, touched) ||
          isSwitchedOff(line, rulesOff) ||
          line.parts.some((part) => folds[foldOfPart(part)]),
      ));

  const list = usePseudocodeAutoScroll({
    topLine: top?.id,
    chosenLine: chosen?.id,
    stepKey: [
      step?.blocks[0]?.heading.id,
      step?.lines.at(-1)?.line.id,
      decidingSteps[0]?.blank,
    ].join(),
    onPoint: setPointedLine,
  });
  const { setState } = pageSession.store;

  return {
    variant,
    context: {
      step,
      chosen,
      rules: protocol.rules,
      rulesOff,
      blanks: blanksOf(protocol),
      changes,
      decidingSteps,
      unfolded,
      onChoose: ({ id }) => goToNextStepOnLine(pageSession, listing, id),
      onSwitch: (rule, isOn) => switchRule(pageSession, rule, isOn),
    },
    isOpen,
    toggle: (block) =>
      setState({
        folds: { ...folds, [block.heading.id]: !isOpen(block) },
        ...(!isOpen(block) && { topLine: block.heading.id }),
      }),
    parts,
    togglePart: (part) => {
      const { [foldOfPart(part)]: _, ...others } = folds;
      const opens = !unfolded.includes(part);
      // When closing a part that would be closed by default, delete its entry instead of storing false, so that the
      // part still opens when it executes.
      const isDefault = !opens && ![...needed, ...partsOf(read)].includes(part);
      setState({ folds: isDefault ? others : { ...others, [foldOfPart(part)]: opens } });
    },
    isAllOpen: isAllOpen === true,
    toggleAll: () => {
      const ofParts = Object.entries(folds).filter(([key]) => parts.map(foldOfPart).includes(key));
      setState({
        folds: { ...Object.fromEntries(ofParts), all: !isAllOpen },
        ...(isAllOpen && { topLine: null }),
      });
    },
    follow: top ? () => setState({ topLine: null }) : null,
    list,
  };
};

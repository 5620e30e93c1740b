import {
  actionTimesOf,
  nextActionMicrosOf,
  type Safeguard,
} from '../../hunt/safeguards/safeguard.ts';
import { episodeComputedSoFar, hasHappened, loadedExperiments } from '../../narration/index.ts';
import { beganWith } from '../../scenario/experiment-id.ts';
import type { Run } from '../../sim/run/run.ts';
import { itemQuestionStatus } from '../lecture/item-question.ts';
import { shownSlide } from '../lecture/slides.ts';
import type { ShownProtectingRules } from '../state.ts';

/** Whether the latest action has reached its ending, and no experiment asks for another. */
export const hasLastActionEnded = (run: Run): boolean => {
  const last = episodeComputedSoFar(run)?.stops.at(-1);
  return last?.ending !== undefined && last.turn === undefined && hasHappened(last, run);
};

/** Returns true if the run may still be within its experiment, `actionCount` actions after a safeguard was found. */
const isInExperiment = (run: Run, actionCount: number): boolean => {
  const experiment = loadedExperiments(run.protocol).find((each) => beganWith(run.scenario, each));
  const episode = episodeComputedSoFar(run);
  const isClosed = episode?.question === null && episode.stops.length > 0 && actionCount > 0;
  return experiment !== undefined && actionCount <= (experiment.turns?.length ?? 0) && !isClosed;
};

/** Sorts safeguards: those whose absence would harm a client first, and otherwise the latest first. */
const rank = (found: readonly Safeguard[]): readonly Safeguard[] =>
  found.toSorted(
    (one, other) =>
      Number(other.reachesClient ?? false) - Number(one.reachesClient ?? false) ||
      other.actionMicros - one.actionMicros,
  );

/**
 * Returns the safeguards (rules that kept an action safe) that can be shown now without giving an answer away, or null.
 * The main button does not offer one that is in `played`.
 */
export const selectSpoilerFreeFindings = (
  run: Run,
  found: readonly Safeguard[],
  played: Pick<WeakSet<Safeguard>, 'has'>,
  isCaptionBehind: boolean,
): ShownProtectingRules | null => {
  const { nowMicros, scenario } = run;
  const ranked = rank(found.filter(({ knownMicros }) => knownMicros <= nowMicros));
  const [current] = ranked;
  if (current === undefined || (itemQuestionStatus(run) ?? 'marked') !== 'marked') return null;
  const all = ranked.map((each) => ({
    ...each,
    nextActionMicros: nextActionMicrosOf(scenario, each),
  }));
  const nextMicros = Math.max(...all.map(({ nextActionMicros }) => nextActionMicros));
  const later = actionTimesOf(scenario).filter((micros) => micros >= nextMicros);
  const taken = later.filter((micros) => micros <= nowMicros).length;
  if (!isInExperiment(run, taken)) return { all, current, isOffered: false };
  // In an experiment, show no safeguard until its remaining actions have been taken, since it would answer the
  // experiment's question too soon.
  if (!hasLastActionEnded(run) || isCaptionBehind) return null;
  const isOffered = taken === later.length && !played.has(current) && !shownSlide();
  return { all, current, isOffered };
};

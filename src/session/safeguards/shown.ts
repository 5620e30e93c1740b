import { actionTimesOf, type Safeguard } from '../../hunt/safeguards/safeguard.ts';
import { hasHappened, loadedExperiments, shownEpisode } from '../../narration/index.ts';
import { beganWith } from '../../scenario/experiment-id.ts';
import type { Run } from '../../sim/run/run.ts';
import { itemQuestionStatus } from '../lecture/item-question.ts';
import { shownSlide } from '../lecture/slides.ts';
import type { ShownSafeguards } from '../state.ts';

/** Whether the latest action has reached its ending, and no experiment asks for another. */
export const hasEnded = (run: Run): boolean => {
  const last = shownEpisode(run)?.stops.at(-1);
  return last?.ending !== undefined && last.turn === undefined && hasHappened(last, run);
};

/** Returns the findings that give nothing away at the moment shown, or null. The main button offers none that has been `played`. */
export const selectShown = (
  run: Run,
  found: readonly Safeguard[],
  played: Pick<WeakSet<Safeguard>, 'has'>,
): ShownSafeguards | null => {
  const { nowMicros, protocol, scenario } = run;
  const all = found.filter(({ knownMicros }) => knownMicros <= nowMicros);
  const latest = all.at(-1);
  if (latest === undefined || (itemQuestionStatus(run) ?? 'marked') !== 'marked') return null;
  const later = actionTimesOf(scenario).filter((micros) => micros > latest.actionMicros);
  const taken = later.filter((micros) => micros <= nowMicros).length;
  const experiment = loadedExperiments(protocol).find((each) => beganWith(scenario, each));
  if (taken > (experiment?.turns?.length ?? 0))
    return { all, current: undefined, isOffered: false };
  if (experiment === undefined) return { all, current: latest, isOffered: false };
  // A finding waits for the remaining turns of its experiment, whose question it would answer too soon.
  if (!hasEnded(run)) return null;
  const isOffered = taken === later.length && !played.has(latest) && !shownSlide();
  return { all, current: latest, isOffered };
};

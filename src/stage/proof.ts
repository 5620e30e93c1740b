import {
  currentCaptionStop,
  type DecidingQuorumProof,
  type NarrationStop,
} from '../narration/index.ts';
import type { SessionState } from '../session/state.ts';
import { freePlayStepOfCaption } from '../session/story/story-state.ts';
import { isSameValue } from '../sim/data/same-value.ts';

/**
 * Returns the stop (a narrated moment of the run, such as a commit) that the current caption describes, or null. A
 * caption that an author wrote counts only if it is at the moment when a quorum decides, and names the deciding node.
 */
export const outcomeOfCaption = ({
  pendingSeek,
  run,
  subject,
}: SessionState): NarrationStop | null => {
  if (run === null || pendingSeek !== null) return null;
  const step = freePlayStepOfCaption(run);
  const outcome = step && isSameValue(subject, step.subject) ? step : currentCaptionStop(run);
  if (outcome === null) return null;
  const isNamed = outcome.node !== null && subject.nodes.includes(outcome.node);
  const isStop = outcome.proof !== undefined && outcome.atMicros === run.nowMicros && isNamed;
  return isStop || isSameValue(subject, outcome.subject) ? outcome : null;
};

/**
 * Returns whether the run is paused at a stop whose subject (its nodes and messages) comes from the run's events, and
 * not from the words of an author's caption.
 */
export const isAtNarratedStop = (state: SessionState): boolean => {
  if (state.mode === 'playing' || state.subject.words !== undefined) return false;
  const outcome = outcomeOfCaption(state);
  // Two runs side by side choose their own stops, so a stop may have no outcome.
  return outcome === null || outcome.atMicros === state.run?.nowMicros;
};

/**
 * Returns the proof (the replies that formed a deciding quorum) whose messages the stage draws as arrows, or null. They
 * are drawn only at the instant of the decision.
 */
export const drawnQuorumProof = (state: SessionState): DecidingQuorumProof | null => {
  const outcome = outcomeOfCaption(state);
  // A selection draws its own arrows, unless it is a node. A server stays selected for as long as its panel is open,
  // and must not hide the proof.
  const hasOtherArrows = state.selection !== null && state.selection.kind !== 'node';
  const isNow = outcome?.atMicros === state.run?.nowMicros && !hasOtherArrows;
  // If the quorum only starts the next phase, its count is still shown, but the arrows are the next phase's messages.
  const opensPhase = outcome?.kind === 'step' && outcome.ending === undefined;
  return (isNow && !opensPhase && outcome?.proof) || null;
};

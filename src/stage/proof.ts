import { currentOutcome, type Proof, type Stop } from '../narration/index.ts';
import type { SessionState } from '../session/state.ts';
import { borrowedStepOf } from '../session/story/story-state.ts';
import { isSameValue } from '../sim/data/same-value.ts';

/** Returns the outcome that the caption describes. A written caption does if it stops at the outcome and names its node. */
export const describedOutcome = ({ pendingSeek, run, subject }: SessionState): Stop | null => {
  if (run === null || pendingSeek !== null) return null;
  const step = borrowedStepOf(run);
  const outcome = step && isSameValue(subject, step.subject) ? step : currentOutcome(run);
  if (outcome === null) return null;
  const isNamed = outcome.node !== null && subject.nodes.includes(outcome.node);
  const isStop = outcome.proof !== undefined && outcome.atMicros === run.nowMicros && isNamed;
  return isStop || isSameValue(subject, outcome.subject) ? outcome : null;
};

/** Whether the run stands at a stop whose subject comes from its own events, and not from an author. */
export const isAtNarratedStop = (state: SessionState): boolean => {
  if (state.mode === 'playing' || state.subject.words !== undefined) return false;
  const outcome = describedOutcome(state);
  // A pair places its own stops.
  return outcome === null || outcome.atMicros === state.run?.nowMicros;
};

/** Returns the proof whose messages the stage draws, which it does only at the instant of the outcome. */
export const drawnProof = (state: SessionState): Proof | null => {
  const outcome = describedOutcome(state);
  // A server stays selected while its panel is open, and draws no arrows of its own.
  const hasOtherArrows = state.selection !== null && state.selection.kind !== 'node';
  const isNow = outcome?.atMicros === state.run?.nowMicros && !hasOtherArrows;
  // A quorum that only opens the next phase keeps its meter, but the arrows are that phase's messages.
  const opensPhase = outcome?.kind === 'step' && outcome.ending === undefined;
  return (isNow && !opensPhase && outcome?.proof) || null;
};

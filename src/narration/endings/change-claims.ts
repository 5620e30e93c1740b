import { findStall } from '../../check/changed/stall.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { formatChangedAlgorithmFailure } from '../text/failure.ts';

/** The facts about a run with a changed formula at an ending (the last stop after an action). */
interface ChangedEnding {
  /** The scenario, with its script cut off after the last action before the ending. */
  readonly scenario: Scenario;
  readonly hasDecidingStep: boolean;
  readonly hasUnansweredRequest: boolean;
}

/**
 * Returns a claim saying that the changed formula stops the cluster from answering, or that it has made no difference
 * yet. Returns none otherwise.
 */
export const describeEffectOfAlgorithmChange = (
  protocol: Protocol,
  { hasDecidingStep, hasUnansweredRequest, scenario }: ChangedEnding,
): readonly CaptionClaim[] => {
  if (!hasDecidingStep) {
    const text = 'So far, your change has decided as the paper does.';
    return [{ source: 'plain', kind: 'undiverged', text }];
  }
  const stall = hasUnansweredRequest ? findStall(protocol, scenario) : null;
  if (stall === null) return [];
  const text = formatChangedAlgorithmFailure({ ...stall, kind: 'stalled', title: '' });
  return [{ source: 'plain', kind: 'stalled', harm: 'blocked', text }];
};

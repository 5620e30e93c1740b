import { findStall } from '../../check/changed/stall.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Claim } from '../model/claim.ts';
import { formatFailure } from '../text/failure.ts';

/** What is known of a changed run at its ending. */
interface ChangedEnding {
  /** Its script ends with the last action before the ending. */
  readonly scenario: Scenario;
  readonly hasDecidingStep: boolean;
  readonly hasUnansweredRequest: boolean;
}

/** Says that a change stops the cluster answering, or that it has not mattered yet. */
export const describeEffectOfChange = (
  protocol: Protocol,
  { hasDecidingStep, hasUnansweredRequest, scenario }: ChangedEnding,
): readonly Claim[] => {
  if (!hasDecidingStep) {
    const text = 'So far, your change has decided as the paper does.';
    return [{ source: 'plain', kind: 'undiverged', text }];
  }
  const stall = hasUnansweredRequest ? findStall(protocol, scenario) : null;
  if (stall === null) return [];
  const text = formatFailure({ ...stall, kind: 'stalled', title: '' });
  return [{ source: 'plain', kind: 'stalled', harm: 'blocked', text }];
};

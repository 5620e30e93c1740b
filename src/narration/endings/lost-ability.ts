import type { Lookahead } from '../lookahead/lookahead.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { evidenceHoldsIn } from '../model/evidence.ts';
import { harmOfClaim } from '../model/harm.ts';
import type { NarrationStop } from '../model/stop.ts';

/** The facts about an action that its ending (the last stop after it) needs. */
export interface EndingActionContext {
  /** The first stop after the action, whose caption describes the action itself. */
  readonly firstStop: NarrationStop | undefined;
  /** True if no step follows the action's own stop. */
  readonly isQuiet: boolean;
  readonly earlierCondition: CaptionClaim | null;
}

/**
 * Returns a claim that says what a fault has left the cluster, or one side, unable to do. An idle protocol does not
 * notice that it has lost its quorum, so this is needed unless one of the `others` reports new harm. A harm that
 * repeats the `earlier` condition does not count: it may describe a cluster that could still write, and so does not say
 * that writes have stopped.
 */
export const describeWhatFaultPrevents = (
  { earlierCondition: earlier, isQuiet, firstStop: fault }: EndingActionContext,
  { log: { protocol, scenario }, world }: Lookahead,
  others: readonly CaptionClaim[],
): readonly CaptionClaim[] => {
  const evidence = fault?.claim?.evidence;
  const text = fault?.action?.consequence;
  if (fault?.kind !== 'fault' || evidence?.kind !== 'ability' || !text) return [];
  const harms = others.filter(harmOfClaim);
  const isTold = harms.some((each) => each.text !== earlier?.text);
  const [side, ...rest] = evidence.sides;
  const isAdvised = others.some(({ advice, nodes }) => advice && nodes);
  const isUneven = isQuiet && !isAdvised && rest.some(({ phrase }) => phrase !== side?.phrase);
  // If some side can still make progress, leave it to the protocol's own sentences, unless nothing happens, the
  // protocol has no advice, and the sides differ.
  if (isTold || (evidence.sides.some(({ isAble }) => isAble) && !isUneven)) return [];
  return evidenceHoldsIn(evidence, { protocol, scenario, world })
    ? [{ source: 'plain', kind: 'lost-ability', text, ...(harms.length > 0 && { isDirect: true }) }]
    : [];
};

import type { Forecast } from '../forecast/forecast.ts';
import type { Claim } from '../model/claim.ts';
import { holdsIn } from '../model/evidence.ts';
import { harmOf } from '../model/harm.ts';
import type { Stop } from '../model/stop.ts';

/** What an ending knows of its action. */
export interface ActionContext {
  /** The episode's first stop, which tells its action. */
  readonly opening: Stop | undefined;
  /** Whether no step follows that stop. */
  readonly isQuiet: boolean;
  readonly earlierCondition: Claim | null;
}

/**
 * Says what a fault has left the cluster, or a side, unable to do. An idle protocol does not notice that it
 * has lost its quorum, so this is needed unless one of the `others` reports new harm. The `earlier` condition
 * can describe a cluster that could still write, and then does not say that writes have stopped.
 */
export const describeLostAbility = (
  { earlierCondition: earlier, isQuiet, opening: fault }: ActionContext,
  { log: { protocol, scenario }, world }: Forecast,
  others: readonly Claim[],
): readonly Claim[] => {
  const evidence = fault?.claim?.evidence;
  const text = fault?.action?.consequence;
  if (fault?.kind !== 'fault' || evidence?.kind !== 'ability' || !text) return [];
  const harms = others.filter(harmOf);
  const isTold = harms.some((each) => each.text !== earlier?.text);
  const [side, ...rest] = evidence.sides;
  const isAdvised = others.some(({ advice, nodes }) => advice && nodes);
  const isUneven = isQuiet && !isAdvised && rest.some(({ phrase }) => phrase !== side?.phrase);
  // While a side is able, the protocol says more if something happens, if it has advice, or if all sides are alike.
  if (isTold || (evidence.sides.some(({ isAble }) => isAble) && !isUneven)) return [];
  return holdsIn(evidence, { protocol, scenario, world })
    ? [{ source: 'plain', kind: 'lost-ability', text, ...(harms.length > 0 && { isDirect: true }) }]
    : [];
};

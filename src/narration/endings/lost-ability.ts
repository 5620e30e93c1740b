import type { Forecast } from '../forecast/forecast.ts';
import type { Claim } from '../model/claim.ts';
import { holdsIn } from '../model/evidence.ts';
import { harmOf } from '../model/harm.ts';
import type { Stop } from '../model/stop.ts';

/**
 * Says what a fault has left the whole cluster unable to do. An idle protocol does not notice that it
 * has lost its quorum, so this is needed unless one of the `others` reports new harm. The `earlier` condition
 * can describe a cluster that could still write, and then does not say that writes have stopped.
 */
export const describeLostAbility = (
  fault: Stop | undefined,
  { log: { protocol, scenario }, world }: Forecast,
  others: readonly Claim[],
  earlier: Claim | null,
): readonly Claim[] => {
  const evidence = fault?.claim?.evidence;
  const text = fault?.action?.consequence;
  if (fault?.kind !== 'fault' || evidence?.kind !== 'ability' || !text) return [];
  const harms = others.filter(harmOf);
  const isTold = harms.some((each) => each.text !== earlier?.text);
  // While one side is able, the protocol's condition says more, such as who leads it.
  if (isTold || evidence.sides.some(({ isAble }) => isAble)) return [];
  return holdsIn(evidence, { protocol, scenario, world })
    ? [{ source: 'plain', kind: 'lost-ability', text, ...(harms.length > 0 && { isDirect: true }) }]
    : [];
};

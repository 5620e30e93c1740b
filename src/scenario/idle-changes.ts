import { loadListing } from '../kit/algorithm/parse.ts';
import { lineOfBlank } from '../kit/algorithm/slots.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';

/** Finds the changed formulas that are never evaluated, because the rule on their line is switched off. */
export const findIdleChanges = async (
  protocol: Protocol,
  { changes = {}, rulesOff = [], rulesOffFromMicros }: Scenario,
): Promise<readonly { readonly id: string; readonly sentence: string }[]> => {
  const ids = Object.keys(changes);
  if (ids.length === 0 || rulesOff.length === 0 || rulesOffFromMicros) return [];
  const listing = (await loadListing(protocol)) ?? [];
  return ids.flatMap((id) => {
    const rule = lineOfBlank(listing, id)?.rules.find((each) => rulesOff.includes(each));
    const sentence = `The formula of "${id}" has no effect while ${rule} is switched off. Remove the change, or switch the rule on.`;
    return rule === undefined ? [] : { id, sentence };
  });
};

import type { Safeguard, SafeguardApi } from '../../hunt/safeguards/safeguard.ts';
import { confirmSafeguard, findSafeguard } from '../../hunt/safeguards/search.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** Handles one search for an action's safeguard (the rule that kept it safe), in the worker. */
export const findRulesProtectingAction = async (
  protocol: Protocol,
  { overtaken, scenario }: Parameters<SafeguardApi['findSafeguard']>[0],
): Promise<Safeguard | null> => {
  const found = await (overtaken
    ? confirmSafeguard(protocol, scenario, overtaken)
    : findSafeguard(protocol, scenario));
  if (found === null) return null;
  // Load this code only now, because most actions need no rule.
  const { isViolationVisibleToClient } = await import('../comparison/reaches-client.ts');
  return { ...found, reachesClient: await isViolationVisibleToClient(protocol, scenario, found) };
};

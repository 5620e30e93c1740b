import { formatServers } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isPlaced, regionNameOf } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';

/** The ID of the What if question that destroys single servers. */
export const SERVER_FAILURES_QUESTION_ID = 'server-fails';

/** Returns the name of the region whose servers are exactly `nodes`, if there is one. */
export const findDestroyedRegion = (
  scenario: Scenario,
  nodes: readonly NodeId[],
): string | undefined => {
  if (!isPlaced(scenario) || scenario.freePlay?.question === SERVER_FAILURES_QUESTION_ID)
    return undefined;
  const name = regionNameOf(scenario.regions, nodes[0] ?? '');
  const isThere = (id: NodeId): boolean => regionNameOf(scenario.regions, id) === name;
  return serverIds(scenario).every((id) => isThere(id) === nodes.includes(id)) ? name : undefined;
};

/** Words the destruction of some servers at one instant as one event: `Virginia is destroyed`. */
export const describeServerDestruction = (
  scenario: Scenario,
  nodes: readonly NodeId[],
): { readonly label: string; readonly clause: string } => {
  const region = findDestroyedRegion(scenario, nodes);
  const servers = formatServers(nodes);
  const [verb, disks] = nodes.length > 1 ? ['are', 'their disks'] : ['is', 'its disk'];
  return {
    label: `${region ?? servers} destroyed`,
    clause: region
      ? `${region} is destroyed: ${servers} ${verb} gone for good, with ${disks}`
      : `${servers} ${verb} destroyed, with ${disks}`,
  };
};

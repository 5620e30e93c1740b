import { hasFreeActions, isFreePlay } from '../protocols/free-play.ts';
import { isLargeCluster } from '../session/view/cluster-summary.ts';
import type { Structure } from '../sim/protocol/quorums.ts';
import type { Run } from '../sim/run/run.ts';
import type { StageViewModel } from './stage-view.ts';

/**
 * Returns a protocol's structure (its roles, server groups and example quorums), which free play shows until the user
 * acts. It describes the algorithm as published, so it is hidden if a rule is off or changed.
 */
export const quorumSystemToShow = (
  { operations, protocol, scenario }: Run,
  { cuts, members, nodes, summary }: StageViewModel,
): Structure | undefined => {
  const [first] = summary.servers;
  if (
    protocol.structure === undefined ||
    first === undefined ||
    nodes.size < 2 ||
    isLargeCluster(nodes.size)
  )
    return undefined;
  const isUntouched =
    isFreePlay(scenario) &&
    !hasFreeActions(scenario) &&
    operations.length === 0 &&
    cuts.size === 0 &&
    summary.servers.every(({ status }) => status === 'up');
  const isChanged =
    (scenario.rulesOff ?? []).length > 0 || Object.keys(scenario.changes ?? {}).length > 0;
  return isUntouched && !isChanged ? protocol.structure(first.state, members.servers) : undefined;
};

import { currentLeader } from '../../narration/cluster.ts';
import { nodesHitByAction } from '../../narration/pairs.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';

/**
 * Orders the servers of a scripted comparison: the leader, those that its first fault hits, and the rest. Servers with
 * the same index correspond in all clusters and are drawn in the same position, so each side of a partition is drawn
 * together.
 */
export const orderServersForScene = (
  protocol: Protocol,
  scenario: Scenario,
  faultAtMicros: number | null,
): readonly NodeId[] => {
  const run = Run.start(protocol, scenario, { monitors: false });
  const atMicros =
    faultAtMicros ?? scenario.script.find((entry) => entry.atMicros > 0)?.atMicros ?? 1;
  run.advanceTo(atMicros - 1);
  const leader = currentLeader(run)?.id ?? 'n1';
  run.advanceTo(atMicros);
  const hit = run.interventions.flatMap(({ entry }) =>
    entry.atMicros === atMicros ? nodesHitByAction(run, entry.intervention) : [],
  );
  const servers = serverIds(scenario);
  return [
    ...new Set([
      leader,
      ...hit.filter(isServerId),
      ...servers.slice(servers.indexOf(leader)),
      ...servers,
    ]),
  ];
};

import type { NodeId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { NodeState } from '../../sim/run/record.ts';

/** Returns the states of those given servers that are running. */
export const statesOfRunningServers = (
  world: Pick<WorldView, 'node'>,
  servers: readonly NodeId[],
): readonly NodeState[] =>
  servers.flatMap((id) => {
    const { status, state } = world.node(id);
    return status === 'up' && state !== null ? [state] : [];
  });

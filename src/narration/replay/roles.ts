import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeView, WorldView } from '../../sim/protocol/world-view.ts';
import { type Regions, regionNameOf } from '../../sim/scenario/regions.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';

/** The part that a server plays at one moment. */
export interface ServerRoleAtMoment {
  readonly id: NodeId;
  /** The name of the role in the protocol's paper: `Follower`. */
  readonly name: string;
  readonly leads: boolean;
  readonly status: NodeView['status'];
  /** The first server that this one can exchange messages with, which identifies its side of a partition. */
  readonly side: NodeId;
  /** True if this server took the latest step. */
  readonly isActor: boolean;
  /** True if a message about a request is on its way to this server. */
  readonly isReceiver: boolean;
  /** A summary of the server's data, which distinguishes a key's replicas from other servers. */
  readonly value: string;
  readonly region: string | undefined;
}

/** Returns the role of each server. `actors` are those that took the latest step. */
export const serverRolesOf = (
  protocol: Protocol,
  world: WorldView,
  actors: readonly NodeId[] = [],
  regions?: Regions,
): readonly ServerRoleAtMoment[] => {
  const servers = world.nodeIds.filter(
    (id) => isServerId(id) && world.node(id).status !== 'removed',
  );
  const receivers = new Set(
    world.messages().flatMap(({ operation, to }) => (operation === null ? [] : to)),
  );
  return servers.map((id) => {
    const { state, status } = world.node(id);
    const { leads, role, value } = nodeDescriptionOf(protocol, state);
    return {
      id,
      name: role,
      leads,
      status,
      side:
        servers.find(
          (other) => other === id || !(world.isCut(id, other) || world.isCut(other, id)),
        ) ?? id,
      isActor: actors.includes(id),
      isReceiver: receivers.has(id),
      value,
      region: regions?.placed && regionNameOf(regions, id),
    };
  });
};

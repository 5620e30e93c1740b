import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeView, WorldView } from '../../sim/protocol/world-view.ts';
import { type Regions, regionNameOf } from '../../sim/scenario/regions.ts';
import { descriptionOf } from '../cluster/descriptions.ts';

/** The part that a server plays at one moment. */
export interface Role {
  readonly id: NodeId;
  /** The paper's name: `Follower`. */
  readonly name: string;
  readonly leads: boolean;
  readonly status: NodeView['status'];
  /** The first server that it can exchange messages with, which identifies its side of a partition. */
  readonly side: NodeId;
  /** Whether it took the latest step. */
  readonly isActor: boolean;
  /** Whether a message about a request is on its way to it. */
  readonly isReceiver: boolean;
  /** A summary of its data, which tells a key's replicas from other servers. */
  readonly value: string;
  readonly region: string | undefined;
}

/** Returns the role of each server. `actors` are those that took the latest step. */
export const rolesOf = (
  protocol: Protocol,
  world: WorldView,
  actors: readonly NodeId[] = [],
  regions?: Regions,
): readonly Role[] => {
  const servers = world.nodeIds.filter(
    (id) => isServerId(id) && world.node(id).status !== 'removed',
  );
  const receivers = new Set(
    world.messages().flatMap(({ operation, to }) => (operation === null ? [] : to)),
  );
  return servers.map((id) => {
    const { state, status } = world.node(id);
    const { leads, role, value } = descriptionOf(protocol, state);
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

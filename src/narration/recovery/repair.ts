import { isServerId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

/** Up to this many servers return one by one, so that each recovery can be followed. */
const MAX_SEPARATE = 3;

/** Actions that undo a fault, and their name: `Restart n3`. */
export interface Repair {
  readonly label: string;
  readonly actions: readonly Intervention[];
}

/** Returns the repair that brings back a paused server, or else a crashed one, or null. */
export const nextReturn = (world: WorldView): Repair | null => {
  const bringBack = (status: string, kind: 'resume' | 'restart', verb: string): Repair | null => {
    const away = world.nodeIds.filter(
      (id) => isServerId(id) && world.node(id).status === status && !world.node(id).isDestroyed,
    );
    const nodes = away.length > MAX_SEPARATE ? away : away.slice(0, 1);
    const label = `${verb} ${nodes.length > 1 ? 'all' : nodes[0]}`;
    return nodes.length === 0 ? null : { label, actions: nodes.map((node) => ({ kind, node })) };
  };
  return bringBack('paused', 'resume', 'Resume') ?? bringBack('down', 'restart', 'Restart');
};

/** Returns the next repair that a cluster needs, or null. The network comes first, so that a returning server is heard. */
export const nextRepair = (world: WorldView): Repair | null => {
  if (world.isHolding) return { label: 'Release messages', actions: [{ kind: 'release' }] };
  if (world.badNetwork?.canHeal)
    return { label: 'Heal the network', actions: [{ kind: 'heal', resetsLinks: true }] };
  if (world.cutLinks().length > 0)
    return { label: 'Heal the network', actions: [{ kind: 'heal' }] };
  return nextReturn(world);
};

import { isServerId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

/**
 * If at most this many servers are down or paused, they are brought back one by one, so that each recovery can be
 * followed. More return together.
 */
const MAX_SEPARATE = 3;

/** Actions that undo a fault, with the label of their button: `Restart n3`. */
export interface FaultRepair {
  readonly label: string;
  readonly actions: readonly Intervention[];
}

/**
 * Returns the repair that resumes a paused server, or else restarts a crashed one. Returns null if there is neither.
 */
export const nextResumeOrRestart = (world: WorldView): FaultRepair | null => {
  const bringBack = (
    status: string,
    kind: 'resume' | 'restart',
    verb: string,
  ): FaultRepair | null => {
    const away = world.nodeIds.filter(
      (id) => isServerId(id) && world.node(id).status === status && !world.node(id).isDestroyed,
    );
    const nodes = away.length > MAX_SEPARATE ? away : away.slice(0, 1);
    const label = `${verb} ${nodes.length > 1 ? 'all' : nodes[0]}`;
    return nodes.length === 0 ? null : { label, actions: nodes.map((node) => ({ kind, node })) };
  };
  return bringBack('paused', 'resume', 'Resume') ?? bringBack('down', 'restart', 'Restart');
};

/**
 * Returns the next repair that a cluster needs, or null. The network is repaired first, so that a returning server can
 * reach the others.
 */
export const nextFaultRepair = (world: WorldView): FaultRepair | null => {
  if (world.isHolding) return { label: 'Release messages', actions: [{ kind: 'release' }] };
  if (world.badNetwork?.canHeal)
    return { label: 'Heal the network', actions: [{ kind: 'heal', resetsLinks: true }] };
  if (world.cutLinks().length > 0)
    return { label: 'Heal the network', actions: [{ kind: 'heal' }] };
  return nextResumeOrRestart(world);
};

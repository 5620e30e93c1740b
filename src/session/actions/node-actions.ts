import type { NodeId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

/** Returns the intervention that crashes or restarts a server; null for clients, and for servers that are gone. */
export const killOrRestart = (world: WorldView, node: NodeId): Intervention | null => {
  const { isDestroyed, status, kind } = world.node(node);
  if (kind === 'client' || status === 'removed' || isDestroyed) return null;
  return { kind: status === 'down' ? 'restart' : 'kill', node };
};

/** Returns the intervention that pauses or resumes a server, or null if neither applies. */
export const pauseOrResume = (world: WorldView, node: NodeId): Intervention | null => {
  const { status, kind } = world.node(node);
  if (kind === 'client' || status === 'removed' || status === 'down') return null;
  return { kind: status === 'paused' ? 'resume' : 'pause', node };
};

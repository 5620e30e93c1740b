import { currentLeader } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Selection } from '../view/selection.ts';
import { killOrRestart } from './node-actions.ts';

/** The server that the crash button acts on, and what the button calls it. */
export interface KillTarget {
  readonly node: NodeId;
  /** Its role or ID: `leader`, `n3`. */
  readonly name: string;
}

/**
 * Picks the selected server, else the leader, else the first running server, else the first crashed one.
 * Null without servers.
 */
export const killTarget = (
  { world, protocol }: Pick<Run, 'world' | 'protocol'>,
  selection: Selection | null,
): KillTarget | null => {
  if (selection?.kind === 'node' && killOrRestart(world, selection.id) !== null) {
    return { node: selection.id, name: selection.id };
  }
  const servers = world.nodeIds
    .map((id) => world.node(id))
    .filter(({ id }) => killOrRestart(world, id) !== null);
  const running = servers.filter(({ status }) => status !== 'down');
  const leading = currentLeader({ world, protocol });
  if (leading !== null) {
    return { node: leading.id, name: leading.role.toLowerCase() };
  }
  const [first] = running;
  if (first !== undefined) return { node: first.id, name: first.id };
  const down = servers[0];
  return down === undefined ? null : { node: down.id, name: down.id };
};

import { currentLeader } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { sidesWithRunningServer } from '../network/sides.ts';
import type { StageSelection } from '../view/selection.ts';
import { killOrRestart } from './node-actions.ts';

/** The server that the crash button acts on, and what the button calls it. */
export interface KillTarget {
  readonly node: NodeId;
  /** The server's role or ID, such as `leader` or `n3`. */
  readonly name: string;
}

/**
 * Returns the servers that are not on a partition's largest side. Crashing one of them would only undo the effect of
 * the partition.
 */
const cutOffServers = (run: Run): readonly NodeId[] => {
  const sides = run.world.cutLinks().length > 0 ? sidesWithRunningServer(run) : [];
  const largest = Math.max(...sides.map(({ servers }) => servers.length));
  return sides.flatMap(({ servers }) => (servers.length < largest ? servers : []));
};

/**
 * Picks the selected server, else the leader, else the first running server, else the first crashed one.
 * During a partition, it picks from the larger side. Null without servers.
 */
export const killTarget = (run: Run, selection: StageSelection | null): KillTarget | null => {
  const { world } = run;
  if (selection?.kind === 'node' && killOrRestart(world, selection.id) !== null) {
    return { node: selection.id, name: selection.id };
  }
  const servers = world.nodeIds
    .map((id) => world.node(id))
    .filter(({ id }) => killOrRestart(world, id) !== null);
  const spared = cutOffServers(run);
  const running = servers.filter(({ id, status }) => status !== 'down' && !spared.includes(id));
  const leading = currentLeader(
    run,
    running.map(({ id }) => id),
  );
  if (leading !== null) {
    return { node: leading.id, name: leading.role.toLowerCase() };
  }
  const [first] = running;
  if (first !== undefined) return { node: first.id, name: first.id };
  const down = servers[0];
  return down === undefined ? null : { node: down.id, name: down.id };
};

/**
 * Returns the target of the toolbar's Crash button. That is the selected server, with two exceptions that use the
 * default target: the selected server is down, or its panel is open and the cluster has a leader.
 */
export const toolbarCrashTarget = (
  run: Run,
  selection: StageSelection | null,
  isInspecting: boolean,
): KillTarget | null => {
  const selected = killTarget(run, selection);
  if (selected === null || selection?.kind !== 'node') return selected;
  const usual = killTarget(run, null);
  const hasLeader = usual !== null && currentLeader(run, [usual.node]) !== null;
  return (isInspecting && hasLeader) || run.world.node(selected.node).status === 'down'
    ? usual
    : selected;
};

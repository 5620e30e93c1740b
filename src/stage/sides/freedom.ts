import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { StageViewModel } from '../stage-view.ts';

/**
 * How far a partition may rearrange the servers. With `any`, they move freely. With `turn` they keep their order on a
 * ring that may rotate, and `open` also allows that ring to open into two arcs. With `none`, they do not move.
 */
export type RearrangementFreedom = 'any' | 'open' | 'turn' | 'none';

/**
 * Returns how far a partition may rearrange the servers. Servers on a grid or at stored positions do not move, unless
 * the scenario has regions, whose positions only group them. A ring or a chain keeps its order.
 */
export const rearrangementFreedomOf = (
  { members, topology }: Pick<StageViewModel, 'members' | 'topology'>,
  { positions = {}, regions }: Pick<Scenario, 'positions' | 'regions'>,
): RearrangementFreedom => {
  if (regions === undefined && members.servers.some((id) => id in positions)) return 'none';
  if (topology?.kind === 'ring') return 'turn';
  if (topology?.isDirected) return 'open';
  return topology?.columns ? 'none' : 'any';
};

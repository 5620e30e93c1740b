import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { StageView } from '../stage-view.ts';

/** How far a partition may rearrange the servers. With `turn` and `open` they keep their order, and `open` also allows two arcs. */
export type Freedom = 'any' | 'open' | 'turn' | 'none';

/** Grids keep their places, as do stored positions unless they only group regions. A ring or a chain keeps its order. */
export const freedomOf = (
  { members, topology }: Pick<StageView, 'members' | 'topology'>,
  { positions = {}, regions }: Pick<Scenario, 'positions' | 'regions'>,
): Freedom => {
  if (regions === undefined && members.servers.some((id) => id in positions)) return 'none';
  if (topology?.kind === 'ring') return 'turn';
  if (topology?.isDirected) return 'open';
  return topology?.columns ? 'none' : 'any';
};

import { compareReplicas } from '../../check/replicas/comparison.ts';
import { compareForTags, MAX_TAGGED_SERVERS } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { StageView } from '../stage-view.ts';

/** The servers that get each tag. */
export type MarkedReplicas = Readonly<Record<'behind' | 'conflict', readonly NodeId[]>>;

/** Returns the replicas that are behind or in conflict. While a connected cluster plays, lag is too brief to mark. */
export const markedReplicas = (
  run: Run,
  { members: { servers }, cuts }: Pick<StageView, 'members' | 'cuts'>,
  isPlaying: boolean,
): MarkedReplicas => {
  const views = servers.length > MAX_TAGGED_SERVERS ? [] : servers.map((id) => run.world.node(id));
  const showsLag = !isPlaying || cuts.size > 0;
  const isMarked = showsLag || compareReplicas(run.protocol, views)?.claim.kind === 'conflict';
  const standings = isMarked ? compareForTags(run, views)?.standings : undefined;
  const having = (standing: keyof MarkedReplicas): readonly NodeId[] =>
    servers.filter((id) => standings?.get(id) === standing);
  return { conflict: having('conflict'), behind: showsLag ? having('behind') : [] };
};

import {
  type ClusterMembers,
  cachedTopologyLinks,
  connectedComponents,
  linkKey,
} from '../../narration/cluster.ts';
import type { IndistinguishableRunOrigin } from '../../scenario/links/branch-tree.ts';
import { indistinguishableRunBranchOf } from '../../session/branches/indistinguishable-run-branch.ts';
import type { SessionState } from '../../session/state.ts';
import type { Run } from '../../sim/run/run.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { PartitionLayoutFunction } from './splitter.ts';

/**
 * In an indistinguishable run (“For all n3 knows…”), returns the links that were cut in the original run. The servers
 * keep their positions from that run, which shows how little has changed. Returns undefined once the user partitions or
 * heals the network.
 */
export const cutLinksOfOriginalRun = ({
  run,
  tree,
}: SessionState): IndistinguishableRunOrigin['cuts'] => {
  const indistinguishableRun = run && indistinguishableRunBranchOf(tree)?.twin;
  if (!indistinguishableRun) return undefined;
  const isRewired = run.scenario.script.some(
    ({ atMicros, intervention: { kind } }) =>
      atMicros >= indistinguishableRun.atMicros &&
      ['partition', 'cut', 'heal', 'mend'].includes(kind),
  );
  return isRewired ? undefined : indistinguishableRun.cuts;
};

/**
 * Returns the layout that the nodes would have with these links cut, without the reserved gap and headings. Returns
 * null if those cuts move no server.
 */
export const nodePositionsForCutLinks = (
  split: PartitionLayoutFunction,
  run: Run,
  members: ClusterMembers,
  links: readonly string[],
): StageLayout | null => {
  const cuts = new Set(
    links.map((link) => {
      const [from = '', to = ''] = link.split('>');
      return linkKey(from, to);
    }),
  );
  const parts = connectedComponents(members, cuts, cachedTopologyLinks(run, members.servers));
  const layout = split(members, cuts, parts)?.layout;
  return layout ? { ...layout, reserved: [] } : null;
};

import type { SharedTree } from '../../scenario/links/branch-tree.ts';
import type { SecondCluster } from '../../scenario/links/second-cluster-link.ts';
import {
  type Branch,
  type BranchTree,
  truncateBranchName,
  uniqueBranchName,
  withBranchChanged,
} from './branches.ts';

/** Sets or removes the current branch's second cluster. */
export const withSecondClusterIn = (
  tree: BranchTree,
  secondCluster: SecondCluster | undefined,
): BranchTree => withBranchChanged(tree, tree.current, { secondCluster });

/**
 * Restores a tree from a link. All script entries count as authored, and empty or duplicate names are
 * corrected.
 */
export const branchTreeFromLinkFormat = ({ branches, current }: SharedTree): BranchTree => {
  const received: Branch[] = [];
  for (const [id, branch] of branches.entries()) {
    received.push({
      ...branch,
      id,
      name: uniqueBranchName(received, truncateBranchName(branch.name) || `branch ${id + 1}`),
      isNamed: true,
      authored: branch.scenario.script,
      edited: null,
    });
  }
  return { branches: received, current };
};

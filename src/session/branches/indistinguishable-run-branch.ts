import { type Branch, type BranchTree, branchOf } from './branches.ts';

/**
 * Returns the temporary branch of an indistinguishable run (“For all n3 knows…”), if the given branch is that branch or
 * descends from it. Null in the user's own run.
 */
export const indistinguishableRunBranchOf = (
  tree: BranchTree,
  id = tree.current,
): Branch | null => {
  const branch = branchOf(tree, id);
  if (branch === null || branch.parent === null) return null;
  return branch.twin ? branch : indistinguishableRunBranchOf(tree, branch.parent);
};

import { isFreePlay } from '../../protocols/free-play.ts';
import { MAXIMUM_BRANCH_NAME, MAXIMUM_BRANCHES } from '../../scenario/links/branch-limits.ts';
import type { IndistinguishableRunOrigin, SharedTree } from '../../scenario/links/branch-tree.ts';
import type { SecondCluster } from '../../scenario/links/second-cluster-link.ts';
import { sameData } from '../../scenario/schema/same-data.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { ScriptEdit } from './script.ts';

/** One alternative history of a run, as plain data. */
export interface Branch {
  readonly id: number;
  readonly name: string;
  /** Whether the user named the branch. An automatic name changes with later edits. */
  readonly isNamed: boolean;
  /** The parent branch; null for a root. */
  readonly parent: number | null;
  /** The time at which it forked from its parent. */
  readonly forkMicros: Micros;
  readonly scenario: Scenario;
  /** The script entries that are disabled in this branch. */
  readonly off: readonly ScriptEntry[];
  /**
   * Entries from the authored script, as opposed to user actions. They are kept when the user
   * intervenes before them.
   */
  readonly authored: readonly ScriptEntry[];
  /** The entry whose edit created this branch. Further edits of it stay in the branch. */
  readonly edited: ScriptEntry | null;
  /**
   * Set if an action in the past created this branch. `entry` is that action, and `original` is the scenario whose
   * later actions the branch lacks. Not stored in links.
   */
  readonly correction?: { readonly entry: ScriptEntry; readonly original: Scenario } | undefined;
  /** The ID of the experiment that this branch showed until the user moved one of its actions. Not stored in links. */
  readonly movedExperiment?: string;
  /** The second cluster, which takes the same actions. */
  readonly secondCluster?: SecondCluster | undefined;
  readonly twin?: IndistinguishableRunOrigin;
  /**
   * Set if the user opened this indistinguishable run from a pair of clusters: the pair to return to, and the server
   * selected in its first cluster. A link stores only `twin.pairHash`.
   */
  readonly pair?: {
    readonly protocol: Protocol;
    readonly tree: BranchTree;
    readonly selected: NodeId;
  };
}

/** All branches in creation order, and the ID of the current one. */
export interface BranchTree {
  readonly branches: readonly Branch[];
  readonly current: number;
}

/** The name of the initial branch. */
export const MAIN_BRANCH_NAME = 'main';

/** Creates a tree with a single branch. */
export const createSingleBranchTree = (scenario: Scenario): BranchTree => ({
  branches: [
    {
      id: 0,
      name: MAIN_BRANCH_NAME,
      isNamed: false,
      parent: null,
      forkMicros: 0,
      scenario,
      off: [],
      authored: scenario.script,
      edited: null,
    },
  ],
  current: 0,
});

/** Returns the branch with this ID, or null. */
export const branchOf = ({ branches }: BranchTree, id: number | null): Branch | null =>
  branches.find((branch) => branch.id === id) ?? null;

/** Returns the current branch. */
export const currentBranch = (tree: BranchTree): Branch => {
  const branch = branchOf(tree, tree.current);
  if (branch === null) throw new Error('The current branch is not in the tree.');
  return branch;
};

/** Returns the tree with some fields of one branch replaced. */
export const withBranchChanged = (
  tree: BranchTree,
  id: number,
  change: Partial<Branch>,
): BranchTree => ({
  ...tree,
  branches: tree.branches.map((branch) => (branch.id === id ? { ...branch, ...change } : branch)),
});

/** Replaces the current branch's scenario. Returns the same tree if it is unchanged. */
export const withScenario = (tree: BranchTree, scenario: Scenario): BranchTree =>
  currentBranch(tree).scenario === scenario
    ? tree
    : withBranchChanged(tree, tree.current, { scenario });

/** Returns the current branch's second cluster, if it has one. A story has none. */
export const secondClusterOf = (tree: BranchTree): SecondCluster | undefined => {
  const { secondCluster, scenario } = currentBranch(tree);
  return secondCluster && isFreePlay(scenario) ? secondCluster : undefined;
};

/**
 * If an action in the past created the current branch, returns the scenario from before that action, whose later
 * actions can be repeated. Returns undefined once the branch no longer contains that action.
 */
export const runBeforeCorrectionOf = (tree: BranchTree): Scenario | undefined => {
  const { correction, scenario } = currentBranch(tree);
  return correction && scenario.script.includes(correction.entry) ? correction.original : undefined;
};

/** Matches invisible characters and bidirectional controls. */
const UNSEEN = /[\p{Cc}\p{Zl}\p{Zp}\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;

/** Puts a name on one line and truncates it at a character boundary if it is too long. */
export const truncateBranchName = (name: string, most: number = MAXIMUM_BRANCH_NAME): string => {
  const line = name.replace(UNSEEN, ' ').trim();
  if (line.length <= most) return line;
  let kept = '';
  for (const { segment } of new Intl.Segmenter().segment(line)) {
    if (kept.length + segment.length >= most) break;
    kept += segment;
  }
  return `${kept.trimEnd()}…`;
};

/** Space for the number that distinguishes branches with the same name. */
const NUMBER_CHARACTERS = 4;

/** Appends a number to a name if another branch already has it. */
export const uniqueBranchName = (
  branches: readonly Branch[],
  wanted: string,
  own: number | null = null,
): string => {
  const name = truncateBranchName(wanted);
  const taken = new Set(branches.filter(({ id }) => id !== own).map((branch) => branch.name));
  if (!taken.has(name)) return name;
  const stem = truncateBranchName(wanted, MAXIMUM_BRANCH_NAME - NUMBER_CHARACTERS);
  let number = 2;
  while (taken.has(`${stem} ${number}`)) number++;
  return `${stem} ${number}`;
};

/** Whether there is room for one more branch. */
export const canFork = ({ branches }: BranchTree): boolean => branches.length < MAXIMUM_BRANCHES;

/** The fields of a new branch. Omitted ones are inherited from its parent. */
export interface NewBranchFields {
  readonly name: string;
  readonly forkMicros: Micros;
  readonly scenario: Scenario;
  readonly off?: readonly ScriptEntry[];
  readonly authored?: readonly ScriptEntry[];
  readonly edited?: ScriptEntry | null;
  readonly correction?: Branch['correction'];
}

/** Adds a child of the current branch and switches to it. */
export const forkBranch = (tree: BranchTree, fork: NewBranchFields): BranchTree => {
  const parent = currentBranch(tree);
  const id = 1 + Math.max(...tree.branches.map((branch) => branch.id));
  const branch: Branch = {
    id,
    name: uniqueBranchName(tree.branches, fork.name),
    isNamed: false,
    parent: parent.id,
    forkMicros: fork.forkMicros,
    scenario: fork.scenario,
    off: fork.off ?? parent.off,
    authored: fork.authored ?? parent.authored,
    edited: fork.edited ?? null,
    ...(fork.correction && { correction: fork.correction }),
    ...(parent.secondCluster && { secondCluster: parent.secondCluster }),
  };
  return { branches: [...tree.branches, branch], current: id };
};

/** Renames a branch. An empty or unchanged name has no effect. */
export const renameBranch = (tree: BranchTree, id: number, name: string): BranchTree => {
  const given = truncateBranchName(name);
  return given === '' || given === branchOf(tree, id)?.name
    ? tree
    : withBranchChanged(tree, id, {
        name: uniqueBranchName(tree.branches, given, id),
        isNamed: true,
      });
};

/** Makes another branch current. */
export const switchBranch = (tree: BranchTree, id: number): BranchTree =>
  branchOf(tree, id) === null ? tree : { ...tree, current: id };

/**
 * Removes a branch and reparents its children. If it was current, its parent becomes current. The last
 * branch cannot be removed.
 */
export const removeBranch = (tree: BranchTree, id: number): BranchTree => {
  const gone = branchOf(tree, id);
  const rest = tree.branches.filter((branch) => branch.id !== id);
  const first = rest[0];
  if (gone === null || first === undefined) return tree;
  return {
    branches: rest.map((branch) =>
      branch.parent === id
        ? {
            ...branch,
            parent: gone.parent,
            forkMicros: Math.min(branch.forkMicros, gone.forkMicros),
          }
        : branch,
    ),
    current: tree.current === id ? (gone.parent ?? first.id) : tree.current,
  };
};

/**
 * Applies a script edit in a new branch. Further edits of the same entry reuse that branch while it has no
 * children; reverting the edit returns to the parent.
 */
export const applyScriptEdit = (tree: BranchTree, edit: ScriptEdit): BranchTree => {
  const branch = currentBranch(tree);
  const parent = branchOf(tree, branch.parent);
  const authored = [...branch.authored, ...(edit.becomes === null ? [] : [edit.becomes])];
  const { scenario, off, becomes, forkMicros } = edit;
  const isLeaf = tree.branches.every((each) => each.parent !== branch.id);
  const goesOn = edit.entry !== null && edit.entry === branch.edited && isLeaf;
  if (!goesOn) {
    return forkBranch(tree, {
      name: edit.name,
      forkMicros,
      scenario,
      off,
      authored,
      edited: becomes,
    });
  }
  if (parent !== null && sameData(parent.scenario, scenario) && sameData(parent.off, off)) {
    return switchBranch(removeBranch(tree, branch.id), parent.id);
  }
  return withBranchChanged(tree, branch.id, {
    scenario,
    off,
    authored,
    edited: becomes,
    forkMicros: Math.min(branch.forkMicros, forkMicros),
    ...(branch.isNamed ? {} : { name: uniqueBranchName(tree.branches, edit.name, branch.id) }),
  });
};

/** A branch and its depth in the tree. */
export interface BranchWithDepth {
  readonly branch: Branch;
  readonly depth: number;
}

/** Lists branches depth first. */
export const inTreeOrder = ({ branches }: BranchTree): readonly BranchWithDepth[] => {
  const below = (parent: number | null, depth: number): readonly BranchWithDepth[] =>
    branches
      .filter((branch) => branch.parent === parent)
      .flatMap((branch) => [{ branch, depth }, ...below(branch.id, depth + 1)]);
  return below(null, 0);
};

/**
 * Returns true if a tree has more than a single scenario would describe: several branches, a renamed branch or disabled
 * entries.
 */
export const hasBranchData = ({ branches }: BranchTree): boolean =>
  branches.length > 1 ||
  branches.some(({ name, off }) => name !== MAIN_BRANCH_NAME || off.length > 0);

/** Converts a tree to its link format. */
export const branchTreeToLinkFormat = (tree: BranchTree): SharedTree => {
  const ordered = inTreeOrder(tree).map(({ branch }) => branch);
  const placeOf = new Map(ordered.map(({ id }, place) => [id, place]));
  return {
    branches: ordered.map(({ name, parent, forkMicros, scenario, off, twin }) => ({
      name,
      parent: parent === null ? null : (placeOf.get(parent) ?? null),
      // A shortened run may end before its fork time.
      forkMicros: Math.min(forkMicros, scenario.untilMicros),
      scenario,
      off,
      ...(twin && { twin }),
    })),
    current: placeOf.get(tree.current) ?? 0,
  };
};

/** Returns the user's latest intervention up to the current time, or null. */
export const lastUserAction = (run: Run, tree: BranchTree): ScriptEntry | null => {
  const { authored } = currentBranch(tree);
  return (
    run.scenario.script.findLast(
      (entry) => entry.atMicros <= run.nowMicros && !authored.includes(entry),
    ) ?? null
  );
};

/** Whether two scenarios are equal apart from node positions. */
export const isSameExceptNodePositions = (one: Scenario, other: Scenario): boolean => {
  const values = new Map<string, unknown>(Object.entries(omitFields(other, 'layout')));
  const entries = Object.entries(omitFields(one, 'layout'));
  return (
    entries.length === values.size && entries.every(([key, value]) => values.get(key) === value)
  );
};

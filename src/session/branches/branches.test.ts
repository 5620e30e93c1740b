import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAXIMUM_BRANCH_NAME, MAXIMUM_BRANCHES } from '../../scenario/links/branch-limits.ts';
import { parseTree, plainTree } from '../../scenario/links/branch-tree.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  applyScriptEdit,
  type BranchTree,
  branchTreeToLinkFormat,
  canFork,
  createSingleBranchTree,
  currentBranch,
  forkBranch,
  inTreeOrder,
  removeBranch,
  renameBranch,
  switchBranch,
  withScenario,
} from './branches.ts';
import { branchTreeFromLinkFormat } from './rebuild-tree.ts';
import { setEntryEnabled } from './script.ts';
import { deleteEntry, moveEntry } from './script-edits.ts';

const cut: ScriptEntry = { atMicros: 400_000, intervention: { kind: 'heal' } };
const kill: ScriptEntry = { atMicros: 900_000, intervention: { kind: 'kill', node: 'n1' } };
const scenario: Scenario = {
  protocol: 'raft',
  seed: 1,
  nodes: 3,
  clients: [],
  script: [cut, kill],
  untilMicros: 2_000_000,
};

const start = createSingleBranchTree(scenario);
const fork = (tree: BranchTree, name: string): BranchTree =>
  forkBranch(tree, { name, forkMicros: 500_000, scenario });
const names = (tree: BranchTree): readonly string[] =>
  inTreeOrder(tree).map(({ branch, depth }) => `${'  '.repeat(depth)}${branch.name}`);
const scriptOf = (tree: BranchTree) => {
  const { scenario: shown, off } = currentBranch(tree);
  return { scenario: shown, off };
};

describe('a tree of branches', () => {
  it('begins with one branch called main', () => {
    expect(names(start)).toEqual(['main']);
  });

  it('switches to a new branch below its parent', () => {
    const tree = fork(switchBranch(fork(fork(start, 'a'), 'b'), 0), 'c');
    expect(names(tree)).toEqual(['main', '  a', '    b', '  c']);
    expect(currentBranch(tree).name).toBe('c');
  });

  it('numbers branches that have the same name', () => {
    expect(names(fork(fork(fork(start, 'main'), 'main'), 'main 2'))).toEqual([
      'main',
      '  main 2',
      '    main 3',
      '      main 2 2',
    ]);
  });

  it('renames a branch but ignores an empty name', () => {
    expect(names(renameBranch(start, 0, '  as it was  '))).toEqual(['as it was']);
    expect(renameBranch(start, 0, '   ')).toBe(start);
  });

  it('never creates a name that a link cannot store', () => {
    fc.assert(
      fc.property(
        fc.array(fc.string({ unit: 'grapheme', maxLength: 200 }), { maxLength: 6 }),
        (wanted) => {
          const tree = wanted.reduce(
            (grown, name) => renameBranch(fork(grown, 'x'), grown.branches.length, name),
            start,
          );
          const given = tree.branches.map(({ name }) => name);
          expect(new Set(given).size).toBe(given.length);
          for (const name of given) {
            expect(name.length).toBeGreaterThan(0);
            expect(name.length).toBeLessThanOrEqual(MAXIMUM_BRANCH_NAME);
          }
        },
      ),
    );
  });

  it('truncates a long name at a character boundary and marks the truncation', () => {
    const family = '👩‍👩‍👧‍👦';
    expect(names(renameBranch(start, 0, family.repeat(20)))).toEqual([`${family.repeat(5)}…`]);
    expect(names(renameBranch(start, 0, 'w'.repeat(200)))).toEqual([
      `${'w'.repeat(MAXIMUM_BRANCH_NAME - 1)}…`,
    ]);
  });

  it('removes invisible characters and bidirectional controls from names', () => {
    expect(names(renameBranch(start, 0, 'two\nlines\u202e'))).toEqual(['two lines']);
    expect(renameBranch(start, 0, '\u202e\u0007')).toBe(start);
  });

  it('returns the same tree when a name is unchanged', () => {
    expect(renameBranch(start, 0, ' main ')).toBe(start);
  });

  it('moves a deleted branch’s children to its parent and switches to the parent', () => {
    const tree = removeBranch(switchBranch(fork(fork(start, 'a'), 'b'), 1), 1);
    expect(names(tree)).toEqual(['main', '  b']);
    expect(currentBranch(tree).name).toBe('main');
  });

  it('can delete the first branch but never the last', () => {
    const tree = removeBranch(fork(start, 'a'), 0);
    expect(names(tree)).toEqual(['a']);
    expect(removeBranch(tree, 1)).toBe(tree);
  });

  it('grows up to the branch limit of a link', () => {
    let tree = start;
    while (canFork(tree)) tree = fork(tree, 'x');
    expect(tree.branches).toHaveLength(MAXIMUM_BRANCHES);
  });

  it('preserves names, order and the current branch when shared', () => {
    const tree = switchBranch(fork(switchBranch(fork(fork(start, 'a'), 'b'), 0), 'c'), 2);
    const received = branchTreeFromLinkFormat(branchTreeToLinkFormat(tree));
    expect(names(received)).toEqual(names(tree));
    expect(currentBranch(received).name).toBe('b');
  });

  it('can be shared when a branch ends before its fork time', () => {
    const tree = fork(start, 'a');
    const short = withScenario(tree, { ...scenario, script: [], untilMicros: 300_000 });
    const shared = branchTreeToLinkFormat(short);
    expect(parseTree(plainTree(shared))).toMatchObject({ kind: 'tree' });
    expect(shared.branches[1]?.forkMicros).toBe(300_000);
  });

  it('sanitises invalid names in a shared tree', () => {
    const { branches, current } = branchTreeToLinkFormat(fork(start, 'a'));
    const named = (...given: readonly string[]) =>
      names(
        branchTreeFromLinkFormat({
          branches: branches.map((branch, place) => ({ ...branch, name: given[place] ?? '' })),
          current,
        }),
      );
    expect(named('same', 'same')).toEqual(['same', '  same 2']);
    expect(named(' ', '\u202edesrever')).toEqual(['branch 1', '  desrever']);
  });
});

describe('an edit of the script', () => {
  it('creates a branch and leaves the previous one unchanged', () => {
    const tree = applyScriptEdit(start, moveEntry(scriptOf(start), kill, 1_200_000));
    expect(names(tree)).toEqual(['main', '  crash n1 at 1.200 s']);
    expect(currentBranch(tree).scenario.script[1]?.atMicros).toBe(1_200_000);
    expect(tree.branches[0]?.scenario).toBe(scenario);
    expect(currentBranch(tree).forkMicros).toBe(900_000);
  });

  it('of the same entry stays in its branch', () => {
    const once = applyScriptEdit(start, moveEntry(scriptOf(start), kill, 1_200_000));
    const moved = currentBranch(once).edited;
    if (moved === null) throw new Error('The branch forgot its entry.');
    const twice = applyScriptEdit(once, moveEntry(scriptOf(once), moved, 700_000));
    expect(names(twice)).toEqual(['main', '  crash n1 at 0.700 s']);
    expect(currentBranch(twice).forkMicros).toBe(700_000);
  });

  it('of another entry creates another branch', () => {
    const once = applyScriptEdit(start, moveEntry(scriptOf(start), kill, 1_200_000));
    expect(names(applyScriptEdit(once, deleteEntry(scriptOf(once), cut)))).toEqual([
      'main',
      '  crash n1 at 1.200 s',
      '    without heal the network',
    ]);
  });

  it('that reverts the last edit returns to the parent branch', () => {
    const off = applyScriptEdit(start, setEntryEnabled(scriptOf(start), kill, false));
    expect(names(off)).toEqual(['main', '  without crash n1']);
    const on = applyScriptEdit(off, setEntryEnabled(scriptOf(off), kill, true));
    expect(names(on)).toEqual(['main']);
    expect(currentBranch(on).id).toBe(0);
  });

  it('keeps the name that a user gave', () => {
    const once = applyScriptEdit(start, moveEntry(scriptOf(start), kill, 1_200_000));
    const named = renameBranch(once, once.current, 'later');
    const moved = currentBranch(named).edited;
    if (moved === null) throw new Error('The branch forgot its entry.');
    const twice = applyScriptEdit(named, moveEntry(scriptOf(named), moved, 700_000));
    expect(names(twice)).toEqual(['main', '  later']);
  });
});

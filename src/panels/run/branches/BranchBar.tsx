import { CornerDownRight, GitBranch } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { branchOf, inTreeOrder } from '../../../session/branches/branches.ts';
import { indistinguishableRunBranchOf } from '../../../session/branches/indistinguishable-run-branch.ts';
import { historyCommands } from '../../../session/commands/history.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { Button, tipAttributes } from '../../../ui/Button.tsx';
import styles from './BranchBar.module.css';
import { branchOriginText } from './origin-text.ts';

/**
 * Once there are several branches, shows them as a row of pills with a button that opens the tree.
 */
const BranchBar = () => {
  const tree = useSession((state) => state.tree);
  const placed = inTreeOrder(tree);
  const current = placed.find(({ branch }) => branch.id === tree.current);
  const pills = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Keep the current branch within the visible row.
    const row = pills.current;
    const shown = row?.querySelector<HTMLElement>('[aria-current="true"]');
    if (!row || !shown || tree.branches.length === 1) return;
    const { offsetLeft, offsetWidth } = shown;
    row.scrollLeft = offsetLeft - row.offsetLeft - (row.clientWidth - offsetWidth) / 2;
  }, [tree]);
  // Hide the bar while an indistinguishable run is shown. That run is a temporary branch, and the strip above the stage
  // has the button that leaves it.
  if (indistinguishableRunBranchOf(tree)) return null;
  return (
    <nav
      id="branches"
      className={styles['bar']}
      aria-label="Branches"
      data-single={placed.length === 1}
    >
      <div ref={pills} className={styles['pills']}>
        {placed.map(({ branch, depth }) => (
          <button
            key={branch.id}
            type="button"
            className={styles['pill']}
            aria-current={branch.id === tree.current}
            onClick={() => pageSession.switchTo(branch.id)}
            {...tipAttributes({
              tip: `${branch.name}: ${branchOriginText(branch, branchOf(tree, branch.parent))}`,
            })}
          >
            {depth > 0 && <CornerDownRight size={12} aria-hidden="true" />}
            <span className={styles['name']}>{branch.name}</span>
          </button>
        ))}
      </div>
      <Button
        className={styles['open'] ?? ''}
        tip="All branches: rename, compare, delete"
        shortcut={historyCommands.showBranches}
        aria-haspopup="dialog"
        aria-label={`Branches: ${current?.branch.name ?? ''}, one of ${placed.length}`}
        onClick={() => pageSession.openDialog('branches')}
      >
        <GitBranch size={15} aria-hidden="true" />
        <span>{placed.length}</span>
      </Button>
    </nav>
  );
};

export default BranchBar;

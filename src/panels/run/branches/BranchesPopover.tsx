import { Columns2, Pencil, Trash2 } from 'lucide-react';
import { type FormEvent, useCallback, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { type BranchWithDepth, branchOf, inTreeOrder } from '../../../session/branches/branches.ts';
import { readCommandContext } from '../../../session/commands/find-command.ts';
import { historyCommands } from '../../../session/commands/history.ts';
import { keyNameOf } from '../../../session/keyboard/key-name.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import styles from './BranchesPopover.module.css';
import { compareWithBranch } from './compare-branches.ts';
import { branchOriginText } from './origin-text.ts';
import { useUndoRedo } from './use-undo-redo.ts';

/** The maximum indentation depth. Deeper branches still name their parent. */
const DEEPEST_STEP = 5;

const onUndoKey = (event: KeyboardEvent): void => {
  if (event.target instanceof HTMLInputElement) return;
  const key = keyNameOf(event, readCommandContext());
  const command = [historyCommands.undo, historyCommands.redo].find(({ keys }) => keys[0] === key);
  if (command === undefined) return;
  command.run(pageSession);
  event.preventDefault();
};

const showCurrent = (list: HTMLElement | null): void => {
  // The braces discard the result. In some browsers `scrollIntoView` returns a promise, which a React effect must not
  // return.
  list?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' });
};

/** Binds the undo and redo keys in the list's popover, where the page's shortcuts are inactive. */
const attachList = (list: HTMLElement): (() => void) => {
  showCurrent(list);
  const popup = list.closest<HTMLElement>('[role="dialog"]');
  popup?.addEventListener('keydown', onUndoKey);
  return () => popup?.removeEventListener('keydown', onUndoKey);
};

/** The tree of branches, with actions to switch, rename, compare and delete. */
const BranchesPopover = () => {
  const tree = useSession((state) => state.tree);
  const actionError = useSession((state) =>
    state.actionError?.place === 'branches' ? state.actionError.text : null,
  );
  const { canUndo, canRedo, undo, redo, undoButton, redoButton } = useUndoRedo();
  const [renaming, setRenaming] = useState<number | null>(null);
  const list = useRef<HTMLOListElement>(null);
  const attach = useCallback((element: HTMLOListElement) => {
    list.current = element;
    return attachList(element);
  }, []);
  const placed = inTreeOrder(tree);

  const focusOn = (branch: number, control: string): void =>
    list.current?.querySelector<HTMLElement>(`#branch-${branch} ${control}`)?.focus();

  // biome-ignore lint/correctness/useExhaustiveDependencies: another branch has to be shown for its row to be looked for
  useEffect(() => showCurrent(list.current), [tree.current]);

  const remove = (id: number, place: number): void => {
    flushSync(() => pageSession.remove(id));
    const rest = inTreeOrder(pageSession.store.getState().tree);
    const next = rest[Math.min(place, rest.length - 1)];
    if (next !== undefined) focusOn(next.branch.id, 'button');
  };

  return (
    <Popover
      title="Branches"
      anchor={() => document.getElementById('branches')}
      align="start"
      onClose={pageSession.closeDialog}
    >
      <ol ref={attach} className={styles['list']}>
        {placed.map(({ branch, depth }, place) => (
          <li
            key={branch.id}
            id={`branch-${branch.id}`}
            style={{ paddingLeft: `calc(${Math.min(depth, DEEPEST_STEP)} * var(--space-12))` }}
          >
            {renaming === branch.id ? (
              <NameForm
                branch={branch}
                onDone={() => {
                  flushSync(() => setRenaming(null));
                  focusOn(branch.id, '[data-rename]');
                }}
              />
            ) : (
              <Row
                branch={branch}
                origin={branchOriginText(branch, branchOf(tree, branch.parent))}
                isCurrent={branch.id === tree.current}
                isOnly={placed.length === 1}
                onRename={() => setRenaming(branch.id)}
                onDelete={() => remove(branch.id, place)}
              />
            )}
          </li>
        ))}
      </ol>
      {actionError !== null && (
        <ErrorMessage className={styles['actionError']} text={actionError} role="alert" />
      )}
      <div className={styles['foot']}>
        <Button variant="accent" onClick={pageSession.forkHere}>
          Fork here
        </Button>
        <Button
          ref={undoButton}
          shortcut={historyCommands.undo}
          tip="Undo"
          disabled={!canUndo}
          onClick={undo}
        >
          Undo
        </Button>
        <Button
          ref={redoButton}
          shortcut={historyCommands.redo}
          tip="Redo"
          disabled={!canRedo}
          onClick={redo}
        >
          Redo
        </Button>
      </div>
    </Popover>
  );
};

interface RowProps {
  readonly branch: BranchWithDepth['branch'];
  /** A description of where the branch came from, such as `forks from main at 1.275 s`. */
  readonly origin: string;
  readonly isCurrent: boolean;
  readonly isOnly: boolean;
  readonly onRename: () => void;
  readonly onDelete: () => void;
}

const Row = ({ branch, origin, isCurrent, isOnly, onRename, onDelete }: RowProps) => (
  <div className={styles['row']}>
    <button
      type="button"
      className={styles['branch']}
      aria-current={isCurrent}
      onClick={() => pageSession.switchTo(branch.id)}
    >
      <span className={styles['name']}>{branch.name}</span>{' '}
      <span className={styles['origin']}>
        {origin}
        {isCurrent ? ', shown' : ''}
      </span>
    </button>
    {!isCurrent && (
      <IconButton
        variant="bare"
        label={`Compare ${branch.name} with the branch shown`}
        onClick={() => {
          pageSession.closeDialog();
          compareWithBranch(branch);
        }}
      >
        <Columns2 size={15} aria-hidden="true" />
      </IconButton>
    )}
    <IconButton variant="bare" label={`Rename ${branch.name}`} data-rename onClick={onRename}>
      <Pencil size={14} aria-hidden="true" />
    </IconButton>
    {!isOnly && (
      <IconButton variant="bare" label={`Delete ${branch.name}`} onClick={onDelete}>
        <Trash2 size={15} aria-hidden="true" />
      </IconButton>
    )}
  </div>
);

interface NameFormProps {
  readonly branch: BranchWithDepth['branch'];
  readonly onDone: () => void;
}

const NameForm = ({ branch, onDone }: NameFormProps) => {
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    pageSession.rename(branch.id, String(new FormData(event.currentTarget).get('name') ?? ''));
    onDone();
  };
  return (
    <form className={styles['row']} onSubmit={submit}>
      <input
        // `autoFocus` is appropriate here, because the user has just asked to rename the branch.
        // biome-ignore lint/a11y/noAutofocus: see above
        autoFocus
        name="name"
        className={styles['field']}
        aria-label={`Name of ${branch.name}`}
        defaultValue={branch.name}
        onFocus={(event) => event.target.select()}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          onDone();
        }}
      />
      <Button type="submit">Rename</Button>
    </form>
  );
};

export default BranchesPopover;

import { Download, Plus, Redo2, Undo2, Upload } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { currentBranch } from '../../../session/branches/branches.ts';
import { historyCommands } from '../../../session/commands/history.ts';
import { isAssignedItem, useCourseContext } from '../../../session/course/context.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { useAuthoring } from '../../../session/story/authoring.ts';
import type { Run } from '../../../sim/run/run.ts';
import { standalone } from '../../../standalone/page.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useShownRun } from '../../common/use-shown-run.ts';
import { useUndoRedo } from '../../run/branches/use-undo-redo.ts';
import { AuthoringButtons } from '../authoring/AuthoringButtons.tsx';
import { OutdatedCaptionsNotice } from '../authoring/OutdatedCaptionsNotice.tsx';
import { actionFormContextOf } from '../authoring/ScriptEntryForm.tsx';
import { useScriptEntryFormatter } from '../authoring/use-script-entry-formatter.ts';
import { CaptionRow } from './CaptionRow.tsx';
import { StableRowKeys } from './row-keys.ts';
import styles from './ScriptPanel.module.css';
import { NewScriptEntryForm, ScriptRow } from './ScriptRow.tsx';
import { scriptLines } from './script-lines.ts';
import { useRunFileActions } from './use-run-file-actions.tsx';

/** Lists the actions and captions of the script for editing. */
export const ScriptPanel = () => {
  const run = useShownRun();
  const tree = useSession((state) => state.tree);
  // The tree is selected only to trigger a render. The data comes from the run.
  void tree;
  const isAssigned = useCourseContext(isAssignedItem);
  if (isAssigned && run?.scenario.captions?.some(({ ask }) => ask))
    return (
      <p className={styles['none']}>
        The script is hidden in an assignment, because it contains the answers.
      </p>
    );
  return run === null ? null : <Script run={run} />;
};

/**
 * Moves the focus to an entry's or caption's line after the list changes, so that keyboard users
 * continue from there.
 */
const useLineFocus = (keys: StableRowKeys) => {
  const list = useRef<HTMLOListElement>(null);
  const wanted = useRef<string | null>(null);
  useEffect(() => {
    if (wanted.current === null) return;
    const line = list.current?.querySelector<HTMLElement>(`[data-line="${wanted.current}"]`);
    // A newly added line may not render until the next frame.
    if (!line) return;
    line.querySelector<HTMLElement>('[aria-expanded], [aria-haspopup]')?.focus();
    wanted.current = null;
  });
  return {
    list,
    focusOn: (shown: object) => {
      wanted.current = keys.of(shown);
    },
    focusOnKey: (key: string | null) => {
      wanted.current = key;
    },
  };
};

const Script = ({ run }: { readonly run: Run }) => {
  const files = useRunFileActions();
  const addButton = useRef<HTMLButtonElement>(null);
  const { canUndo, canRedo, undo, redo, undoButton, redoButton } = useUndoRedo();
  const actionError = useSession((state) =>
    state.actionError?.place === 'script' ? state.actionError.text : null,
  );
  const isAuthoring = useAuthoring((state) => state.isAuthoring);
  const [isAdding, setIsAdding] = useState(false);
  const [keys] = useState(() => new StableRowKeys());
  const { list, focusOn, focusOnKey } = useLineFocus(keys);
  const branch = currentBranch(pageSession.treeNow());
  const textOf = useScriptEntryFormatter();
  const around = actionFormContextOf(run);
  const script = { scenario: branch.scenario, off: branch.off };
  const lines = scriptLines(script, keys);
  /**
   * Returns a handler to call before the line at this index is deleted. It moves the focus to the next line, or else
   * the previous line or the Add button.
   */
  const leave = (place: number) => (): void => {
    const next = lines[place + 1] ?? lines[place - 1];
    if (next === undefined) addButton.current?.focus();
    else focusOnKey(next.key);
  };
  const stopAdding = (shown: object | null): void => {
    if (shown !== null) focusOn(shown);
    flushSync(() => setIsAdding(false));
    if (shown !== null) return;
    pageSession.dismissError();
    addButton.current?.focus();
  };
  return (
    <section className={styles['panel']} aria-labelledby="script-heading">
      <header className={styles['head']}>
        <h2 id="script-heading" className={styles['heading']}>
          Script
        </h2>
        <IconButton
          ref={addButton}
          variant="bare"
          label="Add an action"
          onClick={() => setIsAdding(true)}
        >
          <Plus size={15} aria-hidden="true" />
        </IconButton>
        <IconButton
          ref={undoButton}
          variant="bare"
          label="Undo"
          shortcut={historyCommands.undo}
          disabled={!canUndo}
          onClick={undo}
        >
          <Undo2 size={15} aria-hidden="true" />
        </IconButton>
        <IconButton
          ref={redoButton}
          variant="bare"
          label="Redo"
          shortcut={historyCommands.redo}
          disabled={!canRedo}
          onClick={redo}
        >
          <Redo2 size={15} aria-hidden="true" />
        </IconButton>
        {!standalone && (
          <IconButton
            variant="bare"
            label="Open a saved run or story; you can also drop it on the page"
            onClick={files.open}
          >
            <Upload size={15} aria-hidden="true" />
          </IconButton>
        )}
        <IconButton variant="bare" label="Save this run as a file" onClick={files.save}>
          <Download size={15} aria-hidden="true" />
        </IconButton>
        {files.input}
        {actionError !== null && (
          <ErrorMessage className={styles['actionError']} text={actionError} role="alert" />
        )}
      </header>
      {!standalone && (
        <div className={styles['authoring']}>
          <AuthoringButtons />
          {!isAuthoring && <OutdatedCaptionsNotice />}
        </div>
      )}
      {isAdding && (
        <NewScriptEntryForm {...{ script, around }} atMicros={run.nowMicros} onDone={stopAdding} />
      )}
      {lines.length === 0 && !isAdding && (
        <p className={styles['none']}>
          The script is empty. Your actions on the stage appear here.
        </p>
      )}
      <ol ref={list} className={styles['list']}>
        {lines.map((line, place) => (
          <li key={line.key} data-line={line.key}>
            {line.kind === 'entry' ? (
              <ScriptRow
                row={line.row}
                text={textOf(line.row.entry)}
                isAhead={line.atMicros > run.nowMicros}
                onLeave={leave(place)}
                onChanged={focusOn}
                {...{ script, around }}
              />
            ) : (
              <CaptionRow
                scenario={branch.scenario}
                index={line.place}
                caption={line.caption}
                isAhead={line.atMicros > run.nowMicros}
                onLeave={leave(place)}
              />
            )}
          </li>
        ))}
      </ol>
    </section>
  );
};

import { useRef } from 'react';
import { historyCommands } from '../../../session/commands/history.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './UndoButton.module.css';

/**
 * The Undo button, which takes back the last action or edit. It stays visible, but disabled, if there is nothing to
 * undo. Redo appears on its left: the buttons are right-aligned, so Undo does not move and a second click cannot land
 * on Redo.
 */
export const UndoButton = () => {
  const undoButton = useRef<HTMLButtonElement>(null);
  const canUndo = useSession((state) => state.canUndo);
  const canRedo = useSession((state) => state.canRedo);
  const redo = (): void => {
    pageSession.redo();
    if (!pageSession.store.getState().canRedo) undoButton.current?.focus();
  };
  const common = { variant: 'bare', className: styles['undo'] ?? '' } as const;
  return (
    <>
      {canRedo && (
        <Button
          {...common}
          tip="Repeat the action that you took back"
          shortcut={historyCommands.redo}
          aria-disabled={false}
          onClick={redo}
        >
          Redo
        </Button>
      )}
      <Button
        {...common}
        ref={undoButton}
        tip="Take back your last action"
        shortcut={historyCommands.undo}
        aria-disabled={!canUndo}
        onClick={pageSession.undo}
      >
        Undo
      </Button>
    </>
  );
};

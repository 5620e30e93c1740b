import { session, useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './UndoButton.module.css';

/** Takes back the last action or edit. It keeps its place when there is none. */
export const UndoButton = () => (
  <Button
    look="bare"
    className={styles['undo'] ?? ''}
    tip="Take back your last action"
    shortcut="Ctrl+Z"
    aria-disabled={!useSession((state) => state.canUndo)}
    onClick={session.undo}
  >
    Undo
  </Button>
);

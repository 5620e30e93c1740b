import { type RefObject, useRef } from 'react';
import { flushSync } from 'react-dom';
import { pageSession, useSession } from '../../../session/store.ts';

/** State and handlers for the undo and redo buttons. */
export interface UndoRedo {
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  readonly undo: () => void;
  readonly redo: () => void;
  readonly undoButton: RefObject<HTMLButtonElement | null>;
  readonly redoButton: RefObject<HTMLButtonElement | null>;
}

/** Wires up undo and redo. A button that becomes disabled passes the focus to the other. */
export const useUndoRedo = (): UndoRedo => {
  const canUndo = useSession((state) => state.canUndo);
  const canRedo = useSession((state) => state.canRedo);
  const undoButton = useRef<HTMLButtonElement>(null);
  const redoButton = useRef<HTMLButtonElement>(null);
  return {
    canUndo,
    canRedo,
    undoButton,
    redoButton,
    undo: () => {
      // The other button must be enabled before it can take the focus.
      flushSync(pageSession.undo);
      if (!pageSession.store.getState().canUndo) redoButton.current?.focus();
    },
    redo: () => {
      flushSync(pageSession.redo);
      if (!pageSession.store.getState().canRedo) undoButton.current?.focus();
    },
  };
};

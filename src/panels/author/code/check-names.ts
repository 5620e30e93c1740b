import type { EditorView } from '@codemirror/view';
import type { StoreApi } from 'zustand';
import { isPresentedOrEmbedded } from '../../../session/page/layout.ts';
import { recordUnknownNameError } from '../../../session/user-protocol/code-status.ts';
import type { CodePaneState } from '../../../session/user-protocol/editor.ts';
import { whenSettled } from '../../../ui/when-idle.ts';
import type { TypeCheckerConnection } from '../../editor/type-connection.ts';
import { checkTypes } from '../../editor/type-support.ts';

/**
 * Type-checks the user's code each time it is run, and records the first unknown name in it for the verdicts. The type
 * checker is large, so its first use waits until the page has loaded and is idle. A presentation or an embed starts it
 * only for editing. Returns a function that stops the checks.
 */
export const checkForUnknownNames = (
  store: StoreApi<CodePaneState>,
  view: EditorView,
  checker: TypeCheckerConnection,
): (() => void) => {
  let isStopped = false;
  const check = async (): Promise<void> => {
    if (!checker.isStarted()) await whenSettled();
    if (isStopped || (isPresentedOrEmbedded() && !checker.isStarted())) return;
    const { ran } = store.getState();
    const errors = checker.findErrors(ran);
    checkTypes(view);
    const first = (await errors).find(({ isAboutName }) => isAboutName);
    if (first) recordUnknownNameError(ran, first);
  };
  void check();
  const unsubscribe = store.subscribe(({ ran }, before) => ran !== before.ran && void check());
  return () => {
    isStopped = true;
    unsubscribe();
  };
};

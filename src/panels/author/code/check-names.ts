import type { EditorView } from '@codemirror/view';
import { recordNameError } from '../../../session/own/code-status.ts';
import { whenSettled } from '../../../ui/when-idle.ts';
import type { TypeConnection } from '../../learn/labs/type-connection.ts';
import { checkTypes } from '../../learn/labs/type-support.ts';

/** A CodeMirror editor and its type checker. */
export interface CheckedView {
  readonly view: EditorView;
  readonly checker: TypeConnection;
}

/**
 * Checks the code that ran, and records an unknown name in it for the verdicts. The type checker is large, so its
 * first use waits until the page has loaded and is idle.
 */
export const checkNames = async (
  { checker, view }: CheckedView,
  ran: string,
  signal: AbortSignal,
): Promise<void> => {
  if (!checker.isStarted()) await whenSettled();
  if (signal.aborted) return;
  const errors = checker.findErrors(ran);
  checkTypes(view);
  const first = (await errors).find(({ isAboutName }) => isAboutName);
  if (first) recordNameError(ran, first);
};

import { useSession } from '../store.ts';
import { type NameError, nameErrorOf, useCodeStatus } from './code-status.ts';

/** Returns the first unknown name in the code on the stage. */
export const useNameError = (): NameError | undefined => {
  const id = useSession(({ run }) => run?.protocol.id ?? '');
  return useCodeStatus((status) => nameErrorOf(id, status));
};

/** Returns whether the code pane has edits that the stage does not show. */
export const useHasUnrunEdits = (): boolean => {
  const source = useSession(({ run }) => run?.protocol.code?.source);
  return useCodeStatus(({ editedCode }) => editedCode === source);
};

import { useSession } from '../store.ts';
import { type UnknownNameError, unknownNameErrorOf, useUserCodeStatus } from './code-status.ts';

/** Returns the first unknown name in the code on the stage. */
export const useUnknownNameError = (): UnknownNameError | undefined => {
  const id = useSession(({ run }) => run?.protocol.id ?? '');
  return useUserCodeStatus((status) => unknownNameErrorOf(id, status));
};

/** Returns whether the code pane has edits that the stage does not show. */
export const useHasUnrunEdits = (): boolean => {
  const source = useSession(({ run }) => run?.protocol.code?.source);
  return useUserCodeStatus(({ editedCode }) => editedCode === source);
};

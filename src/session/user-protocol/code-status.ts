/*
 * What the code editor knows about the code on the stage. It is kept separately for the parts of the page that load
 * without the editor.
 */
import { stampIn, stampOf } from '../../protocols/stamp.ts';
import { createGlobalStore } from '../../runtime/stores.ts';

/** A type error about an unknown name: a field, key or literal that its type does not have. */
export interface UnknownNameError {
  readonly line: number;
  readonly sentence: string;
}

interface CodeStatus {
  /** The first such name error in each version of the code that has run, keyed by the code's stamp (its hash). */
  readonly nameErrors: Readonly<Record<string, UnknownNameError>>;
  /** The code that is running, if the editor has edits to it that have not been run. Otherwise null. */
  readonly editedCode: string | null;
}

/** The status of the code in this tab. */
export const useUserCodeStatus = createGlobalStore<CodeStatus>(() => ({
  nameErrors: {},
  editedCode: null,
}));

/** Records that the type checker has found an unknown name in code that has run. */
export const recordUnknownNameError = (source: string, error: UnknownNameError): void =>
  useUserCodeStatus.setState(({ nameErrors }) => ({
    nameErrors: { ...nameErrors, [stampOf(source)]: error },
  }));

/** Sets `editedCode`. Pass the running code if the editor's text differs from it, and otherwise null. */
export const recordEditedCode = (editedCode: string | null): void =>
  useUserCodeStatus.setState({ editedCode });

/** Returns the first unknown name in a protocol's code, once the type checker has found it. */
export const unknownNameErrorOf = (
  protocolId: string,
  { nameErrors } = useUserCodeStatus.getState(),
): UnknownNameError | undefined => nameErrors[stampIn(protocolId) ?? ''];

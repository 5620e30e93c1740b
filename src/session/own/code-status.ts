/* What the code pane knows about the code on the stage, for the parts of the page that load without the pane. */
import { stampIn, stampOf } from '../../protocols/stamp.ts';
import { createGlobalStore } from '../../runtime/stores.ts';

/** A field, key or literal that no member of its type has. */
export interface NameError {
  readonly line: number;
  readonly sentence: string;
}

interface CodeStatus {
  /** The first error about a name, by the stamp of code that has run. */
  readonly nameErrors: Readonly<Record<string, NameError>>;
  /** The code that ran, while the pane has edits of it that have not. */
  readonly editedCode: string | null;
}

/** The status of the code in this tab. */
export const useCodeStatus = createGlobalStore<CodeStatus>(() => ({
  nameErrors: {},
  editedCode: null,
}));

/** Records that the type checker has found an unknown name in code that has run. */
export const recordNameError = (source: string, error: NameError): void =>
  useCodeStatus.setState(({ nameErrors }) => ({
    nameErrors: { ...nameErrors, [stampOf(source)]: error },
  }));

/** Records the code that ran if the pane's text differs from it, and otherwise null. */
export const recordEditedCode = (editedCode: string | null): void =>
  useCodeStatus.setState({ editedCode });

/** Returns the first unknown name in a protocol's code, once the type checker has found it. */
export const nameErrorOf = (
  protocolId: string,
  { nameErrors } = useCodeStatus.getState(),
): NameError | undefined => nameErrors[stampIn(protocolId) ?? ''];

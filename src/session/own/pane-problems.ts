import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { SessionState } from '../state.ts';
import type { EditorState } from './editor.ts';
import { type CodeProblem, problemOf } from './own-protocol.ts';

/** Lists the mistakes to show under the code. One keeps its sentence during an edit, but not its line, which may move. */
export const paneProblemsOf = (
  { ran, refusal, text }: EditorState,
  protocol: Protocol | undefined,
  actionError: SessionState['actionError'],
): readonly CodeProblem[] => {
  const stopped =
    actionError?.place === 'transport'
      ? [problemOf(actionError.cause ?? new Error(actionError.text))]
      : [];
  const mistakes = (protocol?.mistakes ?? []).map(({ location, message }) => ({
    line: location?.line ?? null,
    sentence: message,
  }));
  const isCurrent = text === (refusal?.source ?? ran);
  return (refusal ? [refusal] : [...stopped, ...mistakes]).map(({ line, sentence }) => ({
    line: isCurrent ? line : null,
    sentence: sentence.replace(/[^.?]$/, '$&.'),
  }));
};

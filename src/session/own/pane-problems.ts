import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { SessionState } from '../state.ts';
import type { EditorState } from './editor.ts';
import { type CodeProblem, problemOf } from './own-protocol.ts';

/** Lists the mistakes to show under the code. One keeps its sentence during an edit, but not its line, which may move. */
export const paneProblemsOf = (
  { ran, refusal, text }: EditorState,
  _protocol: Protocol | undefined,
  actionError: SessionState['actionError'],
): readonly CodeProblem[] => {
  const stopped =
    actionError?.place === 'transport'
      ? [problemOf(actionError.cause ?? new Error(actionError.text))]
      : [];
  const isCurrent = text === (refusal?.source ?? ran);
  return (refusal ? [refusal] : stopped).map(({ line, sentence }) => ({
    line: isCurrent ? line : null,
    sentence: sentence.replace(/[^.?]$/, '$&.'),
  }));
};

import { uniqBy } from 'es-toolkit/array';
import type { RunShownInEditor, StepMark } from '../../../editor/run/state.ts';
import { assignTokenSlots, describeTokensInState } from '../../../editor/run/tokens.ts';
import { lineNumberAt } from './go-to-line.ts';

const MEANINGS: Readonly<Record<StepMark['kind'], string>> = {
  taken: 'transition taken',
  true: 'true guard',
  false: 'false guard',
  ignored: 'state that ignored the event',
  ran: 'action that ran',
  branch: 'statement that ran',
};

/**
 * Describes the editor's highlights and server tokens for a screen reader, such as `Line 40: false guard. n1 is in
 * candidate.` This is needed because the editor renders only the lines that are in view.
 */
export const describeEditorMarks = ({ marks, program, tokens }: RunShownInEditor): string =>
  [
    ...marks.map(({ from, isExact, kind }) => {
      const where = isExact ? 'Line' : 'Within the code at line';
      return `${where} ${lineNumberAt(program.source, from)}: ${MEANINGS[kind]}`;
    }),
    ...uniqBy(program.states, ({ name }) => name)
      .filter(({ isInnermost }) => isInnermost)
      .map(({ name }) => describeTokensInState(assignTokenSlots(name, tokens))),
  ]
    .flatMap((sentence) => (sentence === '' ? [] : `${sentence}.`))
    .join(' ');

import {
  type DiagramEditorState,
  EXAMPLE,
  openDiagram,
  typeText,
} from '../../../course/diagrams/editor.ts';
import {
  checkLength,
  formatDiagram,
  packDiagram,
  parseDiagram,
  parseStandard,
  unpackDiagram,
} from '../../../course/diagrams/notation.ts';
import { loadDraft, saveDraft } from '../../../session/storage/drafts.ts';
import { hashOf } from '../../../sim/run/fingerprint.ts';
import { errorMessageOf } from '../../common/use-async.ts';
import { readProblemAddress, type UserEnteredProblem } from '../typed-problem/problem-link.ts';
import { putProblemInAddressBar } from '../typed-problem/use-problem.ts';

/** The state of the diagram page. */
export interface DiagramPageState {
  readonly state: DiagramEditorState;
  readonly hidesAnswer: boolean;
}

/** Matches the address format of earlier releases, which encoded only the diagram, in hexadecimal. */
const RELEASED_ADDRESS = /^#\/course\/diagram\/([\da-f]{4,})/i;

const draftNameOf = ({ diagram }: DiagramEditorState): string =>
  `diagram.${hashOf(packDiagram(diagram))}`;

/**
 * Restores the stored draft of this diagram's text, if any. A draft exists only for text that had an error. It is used
 * when the address itself contains no text.
 */
const withDraft = (state: DiagramEditorState): DiagramPageState => {
  const text = loadDraft(draftNameOf(state))?.['text'];
  return { state: text === undefined ? state : typeText(state, text), hidesAnswer: false };
};

/** Opens the diagram in an address, or the example if it has none or a damaged one. */
export const openDiagramFromAddress = (hash: string): DiagramPageState => {
  const example = openDiagram(parseDiagram(EXAMPLE));
  try {
    const released = RELEASED_ADDRESS.exec(hash)?.[1];
    if (released !== undefined) return withDraft(openDiagram(unpackDiagram(released)));
    const { error = null, problem } = readProblemAddress(hash);
    if (problem === undefined) return withDraft({ ...example, editProblem: error });
    const { diagram = EXAMPLE, hidesAnswer = false, text } = problem;
    const drawn = openDiagram(parseStandard(checkLength(diagram)));
    return {
      state: text === diagram ? drawn : { ...typeText(drawn, text), previous: null },
      hidesAnswer,
    };
  } catch (error) {
    return withDraft({ ...example, editProblem: errorMessageOf(error) });
  }
};

/** Returns the content of the page's link. */
export const typedProblemOfDiagram = ({
  hidesAnswer,
  state,
}: DiagramPageState): UserEnteredProblem => ({
  text: state.text,
  diagram: formatDiagram(state.diagram),
  ...(hidesAnswer && { hidesAnswer }),
});

/** Stores the new state in the address. If its text has an error, that text is also stored as a draft. */
export const storeDiagramChange = (before: DiagramEditorState, view: DiagramPageState): void => {
  const { state } = view;
  if (before.textProblem !== null) saveDraft(draftNameOf(before), null);
  if (state.textProblem !== null) saveDraft(draftNameOf(state), { text: state.text });
  putProblemInAddressBar('diagram', typedProblemOfDiagram(view));
};

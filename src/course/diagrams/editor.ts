import { CourseError } from '../course.ts';
import { type MessageDiagram, processOf } from './diagram.ts';
import { addMessage, eventAt, type Spot, withEventAt } from './edits.ts';
import { formatDiagram, readDiagram } from './notation.ts';

/** The state of the diagram editor. */
export interface DiagramEditorState {
  readonly text: string;
  /** The last diagram that was valid. */
  readonly diagram: MessageDiagram;
  /** A sentence for each part of the text that is not in the diagram. */
  readonly ignored: readonly string[];
  readonly selected: string | null;
  /** Why the text is invalid, and why the last edit of the drawing was refused. */
  readonly textProblem: string | null;
  readonly editProblem: string | null;
  /** What the last action did. */
  readonly status: string;
  /** The state that Undo restores. */
  readonly previous: DiagramEditorState | null;
}

/** The diagram that the editor starts with. */
export const EXAMPLE = 'P1: a b c\nP2: d e f\nP3: g h\nb -> e, f -> h, g -> d\ncut: a e g';

/** Returns the editor's state for a diagram that has just been opened. */
export const openDiagram = (diagram: MessageDiagram): DiagramEditorState => ({
  text: formatDiagram(diagram),
  diagram,
  ignored: [],
  selected: null,
  textProblem: null,
  editProblem: null,
  status: '',
  previous: null,
});

const problemOf = (error: unknown): string => {
  if (error instanceof CourseError) return error.message;
  throw error;
};

/** Replaces the text. While it is invalid, the drawing keeps the last valid diagram. */
export const typeText = (state: DiagramEditorState, text: string): DiagramEditorState => {
  try {
    const { diagram, ignored } = readDiagram(text);
    return { ...openDiagram(diagram), text, ignored, previous: state };
  } catch (error) {
    return { ...state, text, textProblem: problemOf(error) };
  }
};

/** Replaces the text by a file's. Undo restores the diagram that it replaced. */
export const openFile = (state: DiagramEditorState, text: string): DiagramEditorState => {
  const next = typeText(state, text);
  const isValid = next.textProblem === null;
  return {
    ...next,
    status: isValid ? 'File opened.' : '',
    editProblem: isValid
      ? null
      : 'The file has a mistake, so it is not drawn yet. Correct its text above.',
    previous: state,
  };
};

/** Applies an edit to the drawing and rewrites the text, or reports why the edit is refused. */
export const applyEdit = (
  state: DiagramEditorState,
  status: string,
  edit: (diagram: MessageDiagram) => MessageDiagram,
): DiagramEditorState => {
  try {
    return { ...openDiagram(edit(state.diagram)), status, previous: state };
  } catch (error) {
    return { ...state, selected: null, status: '', editProblem: problemOf(error) };
  }
};

/** Selects an event, or none. */
export const select = (state: DiagramEditorState, selected: string | null): DiagramEditorState => ({
  ...state,
  selected,
  editProblem: null,
  status: selected === null ? '' : `${selected} is selected. Choose where its message arrives.`,
});

/** Draws a message between two spots. */
export const connect = (state: DiagramEditorState, start: Spot, end: Spot): DiagramEditorState =>
  applyEdit(state, 'Message added.', (diagram) => addMessage(diagram, start, end));

/** Handles a click on a spot: it ends a message from the selected event, selects an event or adds one. */
export const chooseSpot = (state: DiagramEditorState, spot: Spot): DiagramEditorState => {
  const { diagram, selected } = state;
  const processIndex = selected === null ? spot.processIndex : processOf(diagram, selected);
  if (selected !== null && processIndex !== spot.processIndex) {
    const index = diagram.processes[processIndex]?.events.indexOf(selected) ?? 0;
    return connect(state, { processIndex, slot: 2 * index + 1 }, spot);
  }
  const event = eventAt(diagram, spot);
  if (event !== undefined) return select(state, event === selected ? null : event);
  return applyEdit(state, 'Event added.', (before) => withEventAt(before, spot)[0]);
};

/** Restores the state before the last change. */
export const undo = ({ previous, ...state }: DiagramEditorState): DiagramEditorState =>
  previous === null ? { ...state, previous } : { ...select(previous, null), status: 'Undone.' };

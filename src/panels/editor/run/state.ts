/* The plain data from which the editor draws a run, and the field that holds it. */
import { type EditorState, StateEffect, StateField } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { isEqual } from 'es-toolkit/predicate';

/** A part of the source, as offsets in the editor's document. */
export interface SourceRange {
  readonly from: number;
  readonly to: number;
}

/** A part of the source, and what one step did there. */
export interface StepMark extends SourceRange {
  /**
   * `taken` is a transition or handler that was taken, `false` a guard that was false, and `ignored` a state that
   * ignored the event. `ran` is an action, and `branch` is a statement that ran inside an action or a handler.
   * `true` is the definition of a guard that held.
   */
  readonly kind: 'taken' | 'true' | 'false' | 'ignored' | 'ran' | 'branch';
  /** False if the range only encloses the code that the mark is about. */
  readonly isExact: boolean;
}

/** The definition of a state, from its name to the end of its value. */
export interface StateRange extends SourceRange {
  /** The state's full name, such as `backup.trusting`. */
  readonly name: string;
  readonly isInnermost: boolean;
  /** False if the range only encloses the definition. */
  readonly isExact: boolean;
}

/** A server's token: the small disc that is drawn on the first line of each state that the server is in. */
export interface EditorServerToken {
  readonly server: string;
  /** The server's CSS colour on the stage. */
  readonly colour: string;
  readonly leads: boolean;
  /** True if this server took the step that is highlighted. */
  readonly isActing: boolean;
  /** The full names of the active states at every depth. A crashed server has none. */
  readonly states: readonly string[];
}

/** The code that runs on the stage. It stays the same from step to step. */
export interface Program {
  readonly source: string;
  /** Parents come before their children. */
  readonly states: readonly StateRange[];
  /**
   * The ranges of the transitions, handlers and actions. A click in the gutter beside one goes to the next step that
   * runs it.
   */
  readonly runnable: readonly SourceRange[];
  /** Goes to the next time that a line runs. */
  readonly onLine: (line: SourceRange) => void;
  readonly onServer: (server: string) => void;
}

/** Everything that the editor draws of a run. */
export interface RunShownInEditor {
  readonly program: Program;
  readonly marks: readonly StepMark[];
  readonly tokens: readonly EditorServerToken[];
}

/** Replaces the run that the editor draws. */
export const setRun = StateEffect.define<RunShownInEditor | null>();

/** Holds the latest run, and whether the document is still the code that it runs. */
export const runStateField = StateField.define<{
  readonly run: RunShownInEditor | null;
  readonly isCurrent: boolean;
}>({
  create: () => ({ run: null, isCurrent: false }),
  update(value, { docChanged, effects, newDoc }) {
    const effect = effects.findLast((each) => each.is(setRun));
    const run = effect ? effect.value : value.run;
    const source = run?.program.source;
    const isCurrent =
      docChanged || source !== value.run?.program.source
        ? source?.length === newDoc.length && source === newDoc.toString()
        : value.isCurrent;
    return run === value.run && isCurrent === value.isCurrent ? value : { run, isCurrent };
  },
});

/** Returns the run to draw. It is null while the document differs from the code that runs, so no mark is ever stale. */
export const runShownInEditorOf = (state: EditorState): RunShownInEditor | null => {
  const { isCurrent, run } = state.field(runStateField);
  return isCurrent ? run : null;
};

/** Draws a run in the editor, or removes it. It dispatches nothing if the editor has equal data already. */
export const showRunInEditor = (view: EditorView, run: RunShownInEditor | null): void => {
  if (!isEqual(run, view.state.field(runStateField).run))
    view.dispatch({ effects: setRun.of(run) });
};

/** Returns whether two ranges have a character in common. An empty line counts as inside a range that surrounds it. */
export const overlaps = (a: SourceRange, b: SourceRange): boolean => a.from < b.to && b.from < a.to;

/** Lists the innermost states that any of these servers is in. */
export const occupiedStates = (
  { states }: Program,
  tokens: readonly EditorServerToken[],
): readonly StateRange[] =>
  states.filter(
    ({ isInnermost, name }) => isInnermost && tokens.some((each) => each.states.includes(name)),
  );

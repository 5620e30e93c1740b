import { type Example, examples } from '../../../../course/lessons/consistency/examples.ts';
import type { ModelId } from '../../../../course/lessons/consistency/findings.ts';
import type { Bar } from '../../../../course/lessons/consistency/timeline.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';

/** The history being edited. */
export interface HistoryEditorState {
  readonly example: Example;
  readonly bars: readonly Bar[];
  /** The consistency model whose valid order or conflict is drawn on the timeline. */
  readonly model: ModelId;
  readonly selectedId: string | undefined;
  /** The state that Undo restores. */
  readonly previous: HistoryEditorState | null;
}

const opening = (example: Example) => ({
  example,
  bars: example.bars,
  model: example.model,
  selectedId: example.bars.at(-1)?.id,
});

/** The editor's state. It is stored outside the widget, so that edits survive opening a story in the simulator. */
export const useHistoryEditor = createGlobalStore<HistoryEditorState>(() => ({
  ...opening(examples[0]),
  previous: null,
}));

/** The editor's actions. */
export const historyEditorActions = {
  load: (example: Example): void =>
    useHistoryEditor.setState((previous) => ({ ...opening(example), previous })),
  select: (selectedId: string): void => useHistoryEditor.setState({ selectedId }),
  explain: (model: ModelId): void => useHistoryEditor.setState({ model }),
  /** Replaces the bars. A drag passes the state in which it began, so that it is undone in one step. */
  edit: (bars: readonly Bar[], before: HistoryEditorState = useHistoryEditor.getState()): void => {
    const isUnchanged = JSON.stringify(bars) === JSON.stringify(before.bars);
    useHistoryEditor.setState(isUnchanged ? before : { bars, previous: before });
  },
  add: (bar: Bar): void =>
    useHistoryEditor.setState((previous) => ({
      bars: [...previous.bars, bar],
      selectedId: bar.id,
      previous,
    })),
  remove: (id: string): void =>
    useHistoryEditor.setState((previous) => {
      const bars = previous.bars.filter((bar) => bar.id !== id);
      return { bars, selectedId: bars.at(-1)?.id, previous };
    }),
  undo: (): void => useHistoryEditor.setState((state) => state.previous ?? state),
};

import * as v from 'valibot';
import { examples } from '../../../../course/lessons/consistency/examples.ts';
import type { Bar } from '../../../../course/lessons/consistency/timeline.ts';
import { loadStoredValue, saveStoredValue } from '../../../../session/storage/values.ts';
import { useHistoryEditor } from './editor-store.ts';

const STORAGE_KEY = 'quorate.drawn-history';

const drawnSchema = v.object({
  title: v.string(),
  bars: v.array(
    v.object({
      id: v.string(),
      lane: v.number(),
      kind: v.picklist(['read', 'write']),
      key: v.string(),
      value: v.string(),
      start: v.number(),
      end: v.number(),
    }),
  ),
});

/**
 * Returns whether the bars equal the stored ones. They are parsed first, which puts their keys in the stored order, so
 * that the JSON texts can be compared.
 */
const isSame = (bars: readonly Bar[], stored: readonly Bar[] | undefined): boolean =>
  JSON.stringify(v.parse(drawnSchema.entries.bars, bars)) === JSON.stringify(stored);

const restore = (): void => {
  const drawn = loadStoredValue(STORAGE_KEY, drawnSchema);
  const previous = useHistoryEditor.getState();
  if (drawn === null || isSame(previous.bars, drawn.bars)) return;
  const { bars, title } = drawn;
  const example = examples.find((each) => each.title === title) ?? examples[0];
  useHistoryEditor.setState({
    bars,
    example,
    model: example.model,
    selectedId: bars.at(-1)?.id,
    previous,
  });
};

/** Restores the history that was drawn, stores every edit and follows other tabs. Returns a function that stops. */
export const persistDrawnHistory = (): (() => void) => {
  restore();
  const unsubscribe = useHistoryEditor.subscribe(({ bars, example }, before) => {
    if (bars !== before.bars && !isSame(bars, loadStoredValue(STORAGE_KEY, drawnSchema)?.bars))
      saveStoredValue(STORAGE_KEY, { title: example.title, bars });
  });
  window.addEventListener('storage', restore);
  return () => {
    unsubscribe();
    window.removeEventListener('storage', restore);
  };
};

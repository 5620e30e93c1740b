import { type KeyboardEvent, type PointerEvent, type RefObject, useRef } from 'react';
import {
  type Bar,
  CLIENTS,
  dragBar,
  type Grip,
  nudgeBar,
  TICKS,
} from '../../../../course/lessons/consistency/timeline.ts';
import { type HistoryEditorState, historyEditorActions, useHistoryEditor } from './editor-store.ts';

interface Drag {
  readonly x: number;
  readonly y: number;
  readonly grip: Grip;
  readonly bar: Bar;
  readonly before: HistoryEditorState;
}

const gripAt = (target: EventTarget): Grip => {
  const grip = target instanceof HTMLElement && target.dataset['grip'];
  return grip === 'start' || grip === 'end' ? grip : 'whole';
};

const editForKey = (
  bars: readonly Bar[],
  bar: Bar,
  { key, shiftKey }: KeyboardEvent,
): readonly Bar[] | null => {
  if (key === 'ArrowLeft' || key === 'ArrowRight')
    return nudgeBar(bars, bar, shiftKey ? 'end' : 'whole', key === 'ArrowLeft' ? -1 : 1);
  if (key === 'ArrowUp' || key === 'ArrowDown')
    return dragBar(bars, bar, 'whole', 0, key === 'ArrowUp' ? -1 : 1);
  return null;
};

/** Returns the handlers that move, resize and remove a bar by mouse, touch or keyboard. */
export const useBarGestures = (bar: Bar, track: RefObject<HTMLElement | null>) => {
  const drag = useRef<Drag>(null);
  const select = (): void => historyEditorActions.select(bar.id);
  return {
    onFocus: select,
    onClick: select,
    onPointerDown: (event: PointerEvent): void => {
      if (event.button !== 0 || !event.isPrimary) return;
      select();
      event.currentTarget.setPointerCapture(event.pointerId);
      drag.current = {
        x: event.clientX,
        y: event.clientY,
        grip: gripAt(event.target),
        bar,
        before: useHistoryEditor.getState(),
      };
    },
    onPointerMove: ({ clientX, clientY, isPrimary }: PointerEvent): void => {
      if (!drag.current || !track.current || !isPrimary) return;
      const { x, y, grip, bar: original, before } = drag.current;
      const { width, height } = track.current.getBoundingClientRect();
      const ticks = ((clientX - x) / width) * TICKS;
      const lanes = Math.round(((clientY - y) / height) * CLIENTS.length);
      historyEditorActions.edit(dragBar(before.bars, original, grip, ticks, lanes), before);
    },
    onLostPointerCapture: (): void => {
      drag.current = null;
    },
    onKeyDown: (event: KeyboardEvent): void => {
      if (event.altKey || event.ctrlKey || event.metaKey) return;
      const edited = editForKey(useHistoryEditor.getState().bars, bar, event);
      if (edited) historyEditorActions.edit(edited);
      else if (event.key === 'Delete' || event.key === 'Backspace') {
        track.current?.focus();
        historyEditorActions.remove(bar.id);
      } else return;
      event.preventDefault();
    },
  };
};

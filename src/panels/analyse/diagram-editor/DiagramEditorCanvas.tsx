import { type KeyboardEvent, type PointerEvent, useCallback, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import {
  applyEdit,
  chooseSpot,
  connect,
  type DiagramEditorState,
  select,
} from '../../../course/diagrams/editor.ts';
import { removeEvent, type Spot } from '../../../course/diagrams/edits.ts';
import { layoutEvents, placeEvents } from '../../../figures/events.ts';
import { Sections } from '../../../figures/Sections.tsx';
import type { FigurePoint } from '../../../figures/shapes.ts';
import type { EventDiagram } from '../../../sim/protocol/figure.ts';
import styles from './DiagramEditor.module.css';
import {
  clampDiagramCursor,
  diagramCursorAfterKey,
  type EventOrGapButton,
  eventAndGapButtons,
} from './spots.ts';

const LANE_HEIGHT = 96;

interface DiagramEditorCanvasProps {
  readonly drawing: EventDiagram;
  readonly state: DiagramEditorState;
  readonly onChange: (state: DiagramEditorState) => void;
}

/** A message that is being dragged out. */
interface Drag {
  readonly start: Spot;
  readonly from: FigurePoint;
  readonly to: FigurePoint;
}

const pointIn = ({ clientX, clientY }: PointerEvent, sheet: Element | null): FigurePoint => {
  const { left = 0, top = 0 } = sheet?.getBoundingClientRect() ?? {};
  return { x: clientX - left, y: clientY - top };
};

/** The drawing, with a button on every event and on every gap between events. */
export const DiagramEditorCanvas = ({ drawing, state, onChange }: DiagramEditorCanvasProps) => {
  const [width, setWidth] = useState(0);
  const [sheet, setSheet] = useState<HTMLElement | null>(null);
  const [cursor, setCursor] = useState<Spot>({ processIndex: 0, slot: 0 });
  const [drag, setDrag] = useState<Drag | null>(null);
  const observe = useCallback((element: HTMLDivElement) => {
    const observer = new ResizeObserver(() => setWidth(element.clientWidth - 1));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const { layout, buttons } = useMemo(() => {
    const space = { width, height: LANE_HEIGHT * drawing.lifelines.length };
    const section = { ...layoutEvents(drawing, space), top: 0 };
    return {
      layout: { ...section, sections: [section] },
      buttons: eventAndGapButtons(drawing, placeEvents(drawing, space)),
    };
  }, [drawing, width]);
  const current = clampDiagramCursor(state.diagram, cursor);

  /**
   * Moves the cursor to a spot, applies any change, and focuses that spot's button. The change may have replaced the
   * button that had the focus.
   */
  const moveTo = (spot: Spot, next = state): void => {
    flushSync(() => {
      setCursor(spot);
      onChange(next);
    });
    sheet?.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  };
  const onKeyDown = (pressed: KeyboardEvent, { event, ...spot }: EventOrGapButton): void => {
    const target = diagramCursorAfterKey(spot, pressed.key);
    if (target !== undefined) moveTo(target);
    else if (pressed.key === 'Escape') onChange(select(state, null));
    else if (event !== null && ['Delete', 'Backspace'].includes(pressed.key))
      moveTo(
        { ...spot, slot: spot.slot - 1 },
        applyEdit(state, `${event} deleted.`, (diagram) => removeEvent(diagram, event)),
      );
    else return;
    pressed.preventDefault();
  };
  const choose = (spot: Spot): void =>
    // Even slots are gaps and odd slots are events. Choosing a gap creates an event, so the cursor moves to the odd
    // slot after it.
    moveTo({ ...spot, slot: spot.slot | 1 }, chooseSpot(state, spot));

  return (
    <div ref={observe} className={styles['canvas']}>
      <fieldset
        ref={setSheet}
        aria-label="Diagram"
        style={{ width: layout.width, height: layout.height }}
        onPointerMove={(event) => drag && setDrag({ ...drag, to: pointIn(event, sheet) })}
        onPointerUp={() => setDrag(null)}
        onPointerLeave={() => setDrag(null)}
      >
        <svg aria-hidden="true" width={layout.width} height={layout.height}>
          <Sections layout={layout} />
          {drag && <line x1={drag.from.x} y1={drag.from.y} x2={drag.to.x} y2={drag.to.y} />}
        </svg>
        {buttons.map((button) => (
          <button
            key={`${button.processIndex} ${button.slot}`}
            type="button"
            className={styles[button.event === null ? 'gap' : 'event']}
            style={{ left: button.left, width: button.width, top: button.y }}
            aria-label={button.label}
            aria-pressed={button.event === null ? undefined : button.event === state.selected}
            tabIndex={
              button.processIndex === current.processIndex && button.slot === current.slot ? 0 : -1
            }
            onClick={() => choose(button)}
            onKeyDown={(pressed) => onKeyDown(pressed, button)}
            onPointerDown={(event) => {
              const from = pointIn(event, sheet);
              // A touch does not start dragging a message, because a moving finger must scroll the diagram.
              if (event.pointerType !== 'touch') setDrag({ start: button, from, to: from });
            }}
            onPointerUp={() => {
              if (drag !== null && drag.start.processIndex !== button.processIndex)
                onChange(connect(state, drag.start, button));
            }}
          />
        ))}
      </fieldset>
    </div>
  );
};

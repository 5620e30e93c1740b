import { type PointerEvent, type RefObject, useEffect, useRef, useState } from 'react';
import { useContextSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Point } from '../layout/geometry.ts';
import { pointerToStagePoint, type StageDragState, updateStageDrag } from './gesture.ts';
import { isInteractiveTarget } from './zooming.ts';

interface GestureOutcomes {
  /** Returns the node whose disc or card is at a point, ignoring labels. */
  readonly faceAt: (point: Point) => { readonly id: NodeId; readonly centre: Point } | null;
  readonly onMoved: (id: NodeId, to: Point) => void;
  readonly onSliced: (line: readonly Point[]) => void;
}

/** Handles dragging nodes, drawing partitions and clearing the selection. Escape cancels a drag. */
export const useGestures = (
  svg: RefObject<SVGSVGElement | null>,
  { faceAt, onMoved, onSliced }: GestureOutcomes,
) => {
  const session = useContextSession();
  const [gesture, setGesture] = useState<StageDragState | null>(null);
  const latest = useRef<{ gesture: StageDragState; pointer: number } | null>(null);
  /** The browser fires a click at the end of a drag, which must be ignored. */
  const wasDrag = useRef(false);

  const at = (event: PointerEvent): Point => pointerToStagePoint(svg.current, event);
  const drop = () => {
    latest.current = null;
    setGesture(null);
  };

  const isActive = gesture !== null;
  useEffect(() => {
    if (!isActive) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      latest.current = null;
      setGesture(null);
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [isActive]);

  const handlers = {
    onPointerDown: (event: PointerEvent): void => {
      wasDrag.current = false;
      if (event.button !== 0 || !event.isPrimary) return;
      const point = at(event);
      const face = session.store.getState().slicing ? null : faceAt(point);
      const grip =
        face === null
          ? null
          : {
              node: face.id,
              offset: { x: face.centre.x - point.x, y: face.centre.y - point.y },
            };
      latest.current = { gesture: { kind: 'press', at: point, grip }, pointer: event.pointerId };
    },
    onPointerMove: (event: PointerEvent): void => {
      const now = latest.current;
      if (now === null || now.pointer !== event.pointerId) return;
      const next = updateStageDrag(now.gesture, at(event));
      if (next === now.gesture) return;
      if (now.gesture.kind === 'press') svg.current?.setPointerCapture(event.pointerId);
      wasDrag.current = true;
      latest.current = { ...now, gesture: next };
      setGesture(next);
    },
    onPointerUp: (event: PointerEvent): void => {
      const now = latest.current;
      if (now === null || now.pointer !== event.pointerId) return;
      if (now.gesture.kind === 'move') onMoved(now.gesture.node, now.gesture.to);
      if (now.gesture.kind === 'slice') onSliced(now.gesture.line);
      if (now.gesture.kind === 'press' && !isInteractiveTarget(event.target)) session.select(null);
      drop();
    },
    onPointerCancel: drop,
    onClickCapture: (event: React.MouseEvent): void => {
      if (!wasDrag.current) return;
      wasDrag.current = false;
      event.stopPropagation();
      event.preventDefault();
    },
  };
  return { gesture, handlers, giveUp: drop };
};

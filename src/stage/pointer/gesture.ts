import type { NodeId } from '../../sim/data/identifiers.ts';
import { distance, type Point } from '../layout/geometry.ts';
import { extendDrawnLine } from '../partitions/slicing.ts';

/** The state of a drag on the stage. */
export type StageDragState =
  /** A press that has not moved far enough to be a drag. */
  | {
      readonly kind: 'press';
      readonly at: Point;
      /** The pressed node, and the offset from the pointer to its centre. */
      readonly grip: { readonly node: NodeId; readonly offset: Point } | null;
    }
  | { readonly kind: 'move'; readonly node: NodeId; readonly offset: Point; readonly to: Point }
  | { readonly kind: 'slice'; readonly line: readonly Point[] };

/** A press that moves further than this is a drag. */
const DRAG_PIXELS = 5;

/** Updates a gesture after a pointer move. A drag from a node moves it, and any other drag draws a partition. */
export const updateStageDrag = (gesture: StageDragState, point: Point): StageDragState => {
  switch (gesture.kind) {
    case 'press': {
      if (distance(gesture.at, point) <= DRAG_PIXELS) return gesture;
      if (gesture.grip === null) return { kind: 'slice', line: [gesture.at, point] };
      const { node, offset } = gesture.grip;
      return { kind: 'move', node, offset, to: { x: point.x + offset.x, y: point.y + offset.y } };
    }
    case 'move': {
      const { offset } = gesture;
      return { ...gesture, to: { x: point.x + offset.x, y: point.y + offset.y } };
    }
    case 'slice':
      return { kind: 'slice', line: extendDrawnLine(gesture.line, point) };
  }
};

/** Converts a pointer position to stage units. */
export const pointerToStagePoint = (
  svg: SVGSVGElement | null | undefined,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): Point => {
  const rect = svg?.getBoundingClientRect();
  if (svg === null || svg === undefined || rect === undefined) return { x: clientX, y: clientY };
  const units = rect.width === 0 ? 1 : svg.viewBox.baseVal.width / rect.width;
  return { x: (clientX - rect.left) * units, y: (clientY - rect.top) * units };
};

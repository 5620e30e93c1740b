import { type DOMAttributes, useRef } from 'react';

/** A press that moves less than this is a click. */
const DRAG_PIXELS = 6;

/** The callbacks of a token on the map. Points are in window coordinates. */
export interface MapNodeDragCallbacks {
  readonly onPress: (token: HTMLElement) => void;
  /** Called with the pointer's position during a drag, and without a position when the drag ends for any reason. */
  readonly onDrag?: (point?: readonly [x: number, y: number]) => void;
  readonly onDrop: (x: number, y: number) => void;
}

/** Returns the handlers of a button that can be pressed or dragged. */
export const useMapNodeDrag = ({
  onDrag,
  onDrop,
  onPress,
}: MapNodeDragCallbacks): DOMAttributes<HTMLElement> => {
  const drag = useRef({ x: 0, y: 0, hasMoved: false });
  return {
    onPointerDown({ clientX: x, clientY: y, currentTarget, pointerId }) {
      drag.current = { x, y, hasMoved: false };
      currentTarget.setPointerCapture(pointerId);
    },
    onPointerMove({ clientX, clientY, currentTarget: token, pointerId }) {
      if (!token.hasPointerCapture(pointerId)) return;
      const [dx, dy] = [clientX - drag.current.x, clientY - drag.current.y];
      drag.current.hasMoved ||= Math.hypot(dx, dy) > DRAG_PIXELS;
      if (!drag.current.hasMoved) return;
      // Divide the movement by the element's zoom, because presentation mode enlarges the popover that contains it.
      const zoom = token.getBoundingClientRect().width / token.offsetWidth;
      token.style.translate = `${dx / zoom}px ${dy / zoom}px`;
      onDrag?.([clientX, clientY]);
    },
    onPointerUp: ({ clientX, clientY }) => drag.current.hasMoved && onDrop(clientX, clientY),
    onLostPointerCapture({ currentTarget }) {
      currentTarget.style.removeProperty('translate');
      onDrag?.();
    },
    // A click that ends a drag is not a press. A click from the keyboard (`detail` is 0) always is one, even if the
    // last pointer gesture was a drag.
    onClick: ({ currentTarget, detail }) =>
      (detail === 0 || !drag.current.hasMoved) && onPress(currentTarget),
  };
};

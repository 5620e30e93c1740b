import { type PointerEvent, type RefObject, useEffect, useRef } from 'react';
import { useContextSession } from '../../session/store.ts';
import { panCamera, zoomCamera } from '../../session/view/camera.ts';
import { distance, type Point, type Size } from '../layout/geometry.ts';
import { pointerToStagePoint } from './gesture.ts';
import { isInteractiveTarget, type Pinch, pinchOf, wheelZoomFactor } from './zooming.ts';

const LOW_WINDOW = '(max-height: 559px) and (max-width: 539px), (max-height: 319px)';

/**
 * Handles zooming and panning by wheel, pinch, middle-button or Shift drag, and double click. `giveUp`
 * cancels the first finger's gesture when a pinch starts.
 */
export const useCamera = (svg: RefObject<SVGSVGElement | null>, size: Size, giveUp: () => void) => {
  const session = useContextSession();
  const now = () => session.store.getState().camera;
  const { width, height } = size;
  const drag = useRef<{ pointer: number; at: Point } | null>(null);
  const fingers = useRef(new Map<number, Point>());
  const grip = useRef<Pinch | null>(null);

  const place = (event: { clientX: number; clientY: number }): Point =>
    pointerToStagePoint(svg.current, event);
  const share = ({ x, y }: Point) => ({ x: x / width, y: y / height });

  useEffect(() => {
    const element = svg.current;
    if (element === null) return;
    const onWheel = (event: WheelEvent): void => {
      // In a very low window the stage can fill the page, so the wheel scrolls the page unless Ctrl is held.
      if (!event.ctrlKey && matchMedia(LOW_WINDOW).matches) return;
      event.preventDefault();
      const isSideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
      const at = pointerToStagePoint(element, event);
      const { camera } = session.store.getState();
      const next = isSideways
        ? panCamera(camera, { x: -event.deltaX / element.clientWidth, y: 0 })
        : zoomCamera(camera, wheelZoomFactor(event), { x: at.x / width, y: at.y / height });
      session.lookAt(next);
    };
    // React's wheel listeners are passive, so they cannot prevent the page from scrolling.
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [svg, width, height, session]);

  const letGo = (event: PointerEvent): void => {
    fingers.current.delete(event.pointerId);
    if (fingers.current.size < 2) grip.current = null;
    if (drag.current?.pointer === event.pointerId) drag.current = null;
  };

  return {
    onPointerDownCapture: (event: PointerEvent): void => {
      if (event.pointerType === 'touch') {
        if (event.isPrimary) fingers.current.clear();
        fingers.current.set(event.pointerId, place(event));
        const [one, other] = [...fingers.current.values()];
        if (one === undefined || other === undefined) return;
        giveUp();
        grip.current = pinchOf(one, other);
        event.stopPropagation();
        return;
      }
      if (event.button !== 1 && !(event.button === 0 && event.shiftKey)) return;
      drag.current = { pointer: event.pointerId, at: place(event) };
      event.stopPropagation();
    },
    onPointerMoveCapture: (event: PointerEvent): void => {
      const here = place(event);
      if (fingers.current.has(event.pointerId)) {
        fingers.current.set(event.pointerId, here);
        const [one, other] = [...fingers.current.values()];
        const before = grip.current;
        if (before === null || one === undefined || other === undefined) return;
        const after = pinchOf(one, other);
        grip.current = after;
        const factor = after.span / before.span;
        session.lookAt(zoomCamera(now(), factor, share(before.middle), share(after.middle)));
        event.stopPropagation();
        return;
      }
      const held = drag.current;
      if (held === null || held.pointer !== event.pointerId) return;
      event.stopPropagation();
      if (distance(held.at, here) === 0) return;
      svg.current?.setPointerCapture(event.pointerId);
      drag.current = { ...held, at: here };
      session.panBy(share({ x: here.x - held.at.x, y: here.y - held.at.y }));
    },
    onPointerUpCapture: letGo,
    onPointerCancelCapture: letGo,
    // Stop the middle button from starting the browser's own scrolling.
    onMouseDown: (event: React.MouseEvent): void => {
      if (event.button === 1) event.preventDefault();
    },
    onDoubleClick: (event: React.MouseEvent): void => {
      if (!isInteractiveTarget(event.target)) session.fitStage();
    },
  };
};

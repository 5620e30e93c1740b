import { visibleHistoryOf } from '../../../session/history/recent-history.ts';
import { pageSession, type StageSelection } from '../../../session/store.ts';
import { messageIdOf } from '../../../sim/run/record.ts';
import { eventAt } from './annotations/marks.ts';
import { AXIS_HEIGHT, type DiagramController, FLAGS_HEIGHT } from './diagram-view.ts';
import { messageAt, nodeAt } from './picking.ts';
import { microsToX } from './time-scale.ts';

/** The pointer movement, in pixels, that turns a press into a drag. */
const SLACK = 4;
/**
 * The distance in pixels within which a mouse press grabs the playhead. `FINGER_GRIP` is the larger distance for touch.
 */
const GRIP = 9;
const FINGER_GRIP = 18;
/** Scrubbing within this many pixels of an edge pans the window. */
const EDGE = 28;
const WHEEL_ZOOM = 0.0016;
const PIXELS_ALINE = 16;

interface Held {
  readonly x: number;
  readonly y: number;
}

type Gesture =
  | { readonly kind: 'none' }
  /** Pressed, and not moved yet. */
  | { readonly kind: 'press'; readonly at: Held }
  | { readonly kind: 'pan' }
  | { readonly kind: 'scrub' }
  | { readonly kind: 'pinch' };

/** Attaches pan, scrub, zoom and selection gestures to the diagram. Returns a cleanup function. */
export const attachGestures = (plot: HTMLElement, view: DiagramController): (() => void) => {
  const pointers = new Map<number, Held>();
  let gesture: Gesture = { kind: 'none' };
  let scrubX = 0;
  let edgeFrame = 0;
  let hoverFrame = 0;
  /** The item that this pointer hovers over. Another component may have changed the hover since. */
  let hovered: StageSelection | null = null;

  const placeOf = (event: PointerEvent | WheelEvent): Held => {
    const { left, top } = plot.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top };
  };

  const isOnAxis = ({ y }: Held): boolean => y >= plot.clientHeight - AXIS_HEIGHT;
  const isOnNow = ({ x }: Held, reach = GRIP): boolean => Math.abs(x - view.nowX()) <= reach;

  const reachOf = ({ pointerType }: PointerEvent): number =>
    pointerType === 'touch' ? FINGER_GRIP : GRIP;

  const stampedEventAt = ({ x, y }: Held) =>
    eventAt(view.annotations?.events ?? [], view, x, y - FLAGS_HEIGHT);

  const pick = ({ x, y }: Held) => {
    const { sheet, moment } = view;
    if (sheet === null || moment === null) return null;
    const history = visibleHistoryOf(moment.run, sheet.window.startMicros);
    const sheetX = x - microsToX(view.window, view.width, sheet.window.startMicros);
    const sheetY = y - FLAGS_HEIGHT;
    const row = history.messages.row(messageAt(history, sheet, sheetX, sheetY));
    if (row) return { kind: 'message', id: messageIdOf(row.message) } as const;
    const node = nodeAt(sheet, sheetY);
    return node === null ? null : ({ kind: 'node', id: node } as const);
  };

  const scrubTo = (x: number) => {
    scrubX = x;
    pageSession.scrubTo(view.microsAt(Math.min(Math.max(x, 0), view.width)));
  };

  /** Scrolls the window while the playhead is dragged at its edge. */
  const scrollAtEdge = () => {
    edgeFrame = requestAnimationFrame(scrollAtEdge);
    const beyond =
      scrubX > view.width - EDGE ? scrubX - (view.width - EDGE) : Math.min(0, scrubX - EDGE);
    if (beyond === 0) return;
    const { tracking } = view;
    view.panBy(Math.max(-24, Math.min(24, beyond * 0.4)));
    view.track(tracking);
    scrubTo(scrubX);
  };

  const beginScrub = (x: number) => {
    gesture = { kind: 'scrub' };
    view.hold(true);
    pageSession.beginScrub();
    scrubTo(x);
    edgeFrame = requestAnimationFrame(scrollAtEdge);
  };

  const endScrub = () => {
    cancelAnimationFrame(edgeFrame);
    view.hold(false);
    pageSession.endScrub();
  };

  const unpoint = () => {
    if (hovered !== null && pageSession.store.getState().hover === hovered)
      pageSession.setHover(null);
  };

  const setHover = (event: PointerEvent) => {
    const at = placeOf(event);
    cancelAnimationFrame(hoverFrame);
    hoverFrame = requestAnimationFrame(() => {
      const found =
        at.y < FLAGS_HEIGHT || isOnAxis(at) || isOnNow(at) || stampedEventAt(at) ? null : pick(at);
      if (found === null) unpoint();
      else pageSession.setHover(found);
      hovered = found;
      plot.style.cursor = cursorFor(at, found !== null);
    });
  };

  const cursorFor = (at: Held, isPickable: boolean): string => {
    if (stampedEventAt(at)) return 'pointer';
    if (isOnNow(at) || isOnAxis(at)) return 'ew-resize';
    return isPickable ? 'pointer' : 'grab';
  };

  const onDown = (event: PointerEvent) => {
    if (event.button !== 0 || view.moment === null) return;
    if (event.target instanceof Element && event.target.closest('button, [data-drag]') !== null)
      return;
    const at = placeOf(event);
    pointers.set(event.pointerId, at);
    plot.setPointerCapture(event.pointerId);
    if (pointers.size === 2) {
      if (gesture.kind === 'scrub') endScrub();
      gesture = { kind: 'pinch' };
    } else if ((isOnNow(at, reachOf(event)) && !stampedEventAt(at)) || isOnAxis(at)) {
      beginScrub(isOnNow(at, reachOf(event)) ? view.nowX() : at.x);
    } else {
      gesture = { kind: 'press', at };
    }
  };

  const onMove = (event: PointerEvent) => {
    const before = pointers.get(event.pointerId);
    if (before === undefined) {
      if (event.pointerType !== 'touch') setHover(event);
      return;
    }
    const at = placeOf(event);
    pointers.set(event.pointerId, at);
    switch (gesture.kind) {
      case 'none':
        return;
      case 'press':
        if (Math.hypot(at.x - gesture.at.x, at.y - gesture.at.y) < SLACK) return;
        view.panBy(gesture.at.x - at.x);
        gesture = { kind: 'pan' };
        plot.style.cursor = 'grabbing';
        return;
      case 'pan':
        view.panBy(before.x - at.x);
        return;
      case 'scrub':
        scrubTo(at.x);
        return;
      case 'pinch': {
        const other = [...pointers.entries()].find(([id]) => id !== event.pointerId)?.[1];
        if (other === undefined) return;
        const apart = Math.max(12, Math.abs(before.x - other.x));
        view.zoomBy(apart / Math.max(12, Math.abs(at.x - other.x)), (at.x + other.x) / 2);
        view.panBy((before.x - at.x) / 2);
      }
    }
  };

  const onUp = (event: PointerEvent) => {
    if (!pointers.delete(event.pointerId)) return;
    const ended = gesture;
    gesture = { kind: 'none' };
    plot.style.cursor = '';
    if (ended.kind === 'scrub') endScrub();
    if (ended.kind !== 'press' || event.type !== 'pointerup') return;
    const stamped = stampedEventAt(ended.at);
    if (stamped) view.annotations?.pick(stamped);
    else pageSession.select(pick(ended.at));
  };

  const onLeave = () => {
    cancelAnimationFrame(hoverFrame);
    unpoint();
    hovered = null;
  };

  const onWheel = (event: WheelEvent) => {
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? PIXELS_ALINE : 1;
    const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
    if (isSideways) view.panBy((event.deltaX || event.deltaY) * unit);
    else {
      // A touchpad pinch arrives as a wheel event with Ctrl and smaller deltas.
      const strength = event.ctrlKey ? 6 * WHEEL_ZOOM : WHEEL_ZOOM;
      view.zoomBy(Math.exp(event.deltaY * unit * strength), placeOf(event).x);
    }
  };

  plot.addEventListener('pointerdown', onDown);
  plot.addEventListener('pointermove', onMove);
  plot.addEventListener('pointerup', onUp);
  plot.addEventListener('pointercancel', onUp);
  plot.addEventListener('pointerleave', onLeave);
  plot.addEventListener('wheel', onWheel, { passive: false });
  return () => {
    cancelAnimationFrame(edgeFrame);
    cancelAnimationFrame(hoverFrame);
    plot.removeEventListener('pointerdown', onDown);
    plot.removeEventListener('pointermove', onMove);
    plot.removeEventListener('pointerup', onUp);
    plot.removeEventListener('pointercancel', onUp);
    plot.removeEventListener('pointerleave', onLeave);
    plot.removeEventListener('wheel', onWheel);
  };
};

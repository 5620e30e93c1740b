/* Scrolls highlighted code into view within the editor only. CodeMirror's own scrolling would also move the page. */
import type { EditorView } from '@codemirror/view';
import { prefersReducedMotion } from '../../../session/page/reduced-motion.ts';
import type { SourceRange } from './state.ts';

/** A vertical part of the scrolled content, in pixels. */
export interface VerticalExtent {
  readonly top: number;
  readonly bottom: number;
}

/** The pinned line, with its padding, is less than this many lines tall. */
const PINNED_LINES = 1.5;

/** Returns the height at the top of the editor that the pinned line may cover, in pixels. */
export const topMarginOf = (view: EditorView): number => PINNED_LINES * view.defaultLineHeight;

/**
 * Returns how far to scroll down so that as many extents as fit are centred in `visible`, or 0 if they are in it already.
 * Earlier extents have priority. If the first is too tall, its beginning is shown.
 */
export const scrollDistance = (
  [first, ...others]: readonly VerticalExtent[],
  visible: VerticalExtent,
): number => {
  if (first === undefined) return 0;
  const room = visible.bottom - visible.top;
  const { bottom, top } = others.reduce(
    (chosen, each) => {
      const joined = {
        top: Math.min(chosen.top, each.top),
        bottom: Math.max(chosen.bottom, each.bottom),
      };
      return joined.bottom - joined.top <= room ? joined : chosen;
    },
    { top: first.top, bottom: Math.min(first.bottom, first.top + room) },
  );
  // Browsers round the scroll position, so one pixel may be missing.
  if (top >= visible.top - 1 && bottom <= visible.bottom + 1) return 0;
  return (top + bottom - visible.top - visible.bottom) / 2;
};

const measureDistance = (view: EditorView, ranges: readonly SourceRange[]): number => {
  const { clientHeight, scrollTop } = view.scrollDOM;
  const top = scrollTop - view.documentPadding.top;
  const { length } = view.state.doc;
  const extents = ranges
    .filter(({ to }) => to <= length)
    .map(({ from, to }) => ({
      top: view.lineBlockAt(from).top,
      bottom: view.lineBlockAt(to).bottom,
    }));
  return scrollDistance(extents, { top: top + topMarginOf(view), bottom: top + clientHeight });
};

const requestScroll = (
  view: EditorView,
  ranges: readonly SourceRange[],
  isCorrection: boolean,
): void =>
  view.requestMeasure({
    key: requestScroll,
    read: () => ({ distance: measureDistance(view, ranges), height: view.scrollDOM.clientHeight }),
    write({ distance, height }) {
      if (distance === 0) return;
      const isNear = Math.abs(distance) < height;
      const isSmooth = isNear && !isCorrection && !prefersReducedMotion();
      view.scrollDOM.scrollBy({ top: distance, behavior: isSmooth ? 'smooth' : 'instant' });
      // After a long jump, measures again and corrects the position. CodeMirror only estimates the heights of distant
      // lines until it draws them.
      if (!isNear && !isCorrection) requestAnimationFrame(() => requestScroll(view, ranges, true));
    },
  });

/** Scrolls as many of the ranges into view as fit, the earlier ones first. It does nothing if they are in view. */
export const scrollRangesIntoView = (view: EditorView, ranges: readonly SourceRange[]): void =>
  requestScroll(view, ranges, false);

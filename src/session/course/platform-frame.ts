/*
 * Fits a SCORM package's frame to the window. Moodle's frame is at least 680 px tall and starts below a page's heading,
 * so a laptop would show only its upper half.
 */

/** Returns the height of the bars that stay at the top of a page. */
const measureFixedBar = (page: Window): number =>
  Math.max(
    0,
    ...page.document
      .elementsFromPoint(page.innerWidth / 2, 1)
      .filter((each) => ['fixed', 'sticky'].includes(page.getComputedStyle(each).position))
      .map((each) => each.getBoundingClientRect().bottom)
      .filter((bottom) => bottom < page.innerHeight / 3),
  );

/**
 * Returns true if this page's frame is directly in the top window and has the same origin, so that it can be resized
 * from inside.
 */
const canFitFrame = (): boolean => window.parent === window.top && window.frameElement !== null;

/**
 * Returns true if this is a SCORM package whose frame cannot be fitted to the window, but which may enter full screen.
 */
export const needsFullScreen = (): boolean =>
  'scorm' in document.documentElement.dataset &&
  window.parent !== window &&
  document.fullscreenEnabled &&
  !canFitFrame();

/** Limits the platform's frame to the height of the window, and scrolls it into view. */
export const fitPlatformFrameToWindow = (): void => {
  const frame = window.frameElement;
  // The frame's element belongs to another window, so `instanceof` would fail.
  const style: CSSStyleDeclaration | undefined = frame && Reflect.get(frame, 'style');
  if (!canFitFrame() || !style) return;
  const barPixels = measureFixedBar(window.parent);
  style.maxHeight = `calc(100dvh - ${barPixels}px)`;
  style.scrollMarginTop = `${barPixels}px`;
  frame?.scrollIntoView({ behavior: 'instant' });
};

import { mustReopenSlide } from '../lecture/slides.ts';
import { pageSession } from '../store.ts';
import { keyReceivers, type RemoteDirection } from './controls.ts';
import { pageLayoutActions, usePageLayout } from './layout.ts';
import { exitToAdjacentLectureItem, type LeaveViewHandler, stepRun } from './stepping.ts';

/**
 * Returns the function that moves past a view's first or last step, to a lecture's next item or a deck's next slide.
 * Undefined outside a lecture or deck.
 */
export const exitBeyondViewSteps = (): LeaveViewHandler | undefined =>
  exitToAdjacentLectureItem() ?? keyReceivers.getState().deck?.leave;

/** Scrolls a page of text, such as a chapter, by most of its height. Returns false at its edge. */
const scrollPage = (direction: RemoteDirection): boolean => {
  const main = document.querySelector('main');
  if (main === null) return false;
  const before = main.scrollTop;
  main.scrollBy({
    top: (direction === 'next' ? 0.85 : -0.85) * main.clientHeight,
    behavior: 'instant',
  });
  return main.scrollTop !== before;
};

/**
 * Takes one step in whatever is shown. If the screen is blanked, only restores it, so that the audience misses no step.
 */
export const stepShownView = (direction: RemoteDirection): void => {
  const { view } = keyReceivers.getState();
  const { compared, isOpeningLink, route, run } = pageSession.store.getState();
  if (isOpeningLink || mustReopenSlide()) return;
  if (usePageLayout.getState().isBlack) pageLayoutActions.setBlack(false);
  // A comparison has no handlers until its code has loaded.
  else if (view !== null || compared !== null || route.kind === 'compare')
    view?.handlers[direction]?.();
  else if (run !== null || !exitToAdjacentLectureItem() || !scrollPage(direction))
    stepRun(direction, exitBeyondViewSteps());
};

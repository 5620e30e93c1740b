import { useSyncExternalStore } from 'react';
import { useIsPresentedOrEmbedded, usePageLayout } from '../../session/page/layout.ts';

/**
 * The page layout. `wide` shows several views at once. `below` shows one view with the controls below it, for portrait
 * phones. `aside` puts the controls beside the view, for landscape phones and high zoom.
 */
export type PageArrangement = 'wide' | 'below' | 'aside';

const lies = window.matchMedia('(max-height: 559px) and (min-width: 540px)');
const isNarrow = window.matchMedia('(max-width: 760px)');

const fitsNavigation = window.matchMedia('(min-width: 960px) and (min-height: 560px)');
const isUpright = window.matchMedia('(max-width: 760px) and (orientation: portrait)');
const isSpacious = window.matchMedia('(min-width: 761px) and (min-height: 860px)');
const queries = [isSpacious, lies, isNarrow, fitsNavigation, isUpright];

const subscribe = (changed: () => void): (() => void) => {
  for (const query of queries) query.addEventListener('change', changed);
  return () => {
    for (const query of queries) query.removeEventListener('change', changed);
  };
};

const arrangementNow = (): PageArrangement => {
  if (lies.matches) return 'aside';
  return isNarrow.matches ? 'below' : 'wide';
};

/** Returns the layout for the current window size. */
export const usePageArrangement = (): PageArrangement =>
  useSyncExternalStore(subscribe, arrangementNow);

/** Whether the page is presented in its wide layout, as in a lecture hall. */
export const useIsPresentedWide = (): boolean => {
  const isPresenting = usePageLayout((layout) => layout.isPresenting);
  return usePageArrangement() === 'wide' && isPresenting;
};

/** Whether the top bar has room for the site's navigation. */
export const useHasRoomForNavigation = (): boolean =>
  useSyncExternalStore(subscribe, () => fitsNavigation.matches);

/** Whether the window is too narrow for the stage and the figure side by side, even without controls. */
export const useIsNarrowWindow = (): boolean =>
  useSyncExternalStore(subscribe, () => isUpright.matches);

/** Whether the side view has height to spare below its figure. */
export const useHasSpareSideViewHeight = (): boolean =>
  useSyncExternalStore(subscribe, () => isSpacious.matches);

const MIN_SLIDE_HEIGHT_PIXELS = 400;

/**
 * The narrowest window in which a lab shows two panes. It is set below the width of Moodle's frame on a laptop, which
 * is about 950 px.
 */
const MIN_SPLIT_WIDTH_PIXELS = 900;

const subscribeToSize = (changed: () => void): (() => void) => {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
};

/** Whether a lab has room for its code beside its task or run. */
export const useHasRoomForSplitLab = (): boolean =>
  useSyncExternalStore(
    subscribeToSize,
    () => !lies.matches && window.innerWidth >= MIN_SPLIT_WIDTH_PIXELS,
  );

/**
 * Returns whether the window is too short for a slide. It reads `innerHeight`, because another media query would need
 * another prerendered variant of the home page.
 */
const useIsLow = (): boolean =>
  useSyncExternalStore(
    subscribeToSize,
    () => lies.matches && window.innerHeight < MIN_SLIDE_HEIGHT_PIXELS,
  );

/** Whether the simulator has a column beside its stage. Otherwise it shows one view at a time, as on a phone. */
export const useHasWideLayout = (): boolean => {
  const isPresenting = usePageLayout((layout) => layout.isPresenting);
  const [arrangement, isNarrowPortrait, isLow] = [
    usePageArrangement(),
    useIsNarrowWindow(),
    useIsLow(),
  ];
  return useIsPresentedOrEmbedded()
    ? !isNarrowPortrait && !(isPresenting && isLow)
    : arrangement === 'wide';
};

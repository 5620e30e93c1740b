import type { Micros } from '../../sim/data/time.ts';
import { pageLayoutActions, usePageLayout, type VisibleViews } from '../page/layout.ts';
import { type Session, type SessionState, useSession } from '../store.ts';
import { isWaitTab } from '../view/wait-tab.ts';

/**
 * Returns the key of a run and moment. A pair's conclusion is shown only while this key is unchanged, so any action or
 * motion hides it.
 */
const keyOf = ({ loadCount, run }: SessionState, atMicros = run?.nowMicros): string =>
  `${loadCount} ${run?.scenario.script.length} ${atMicros}`;

/** Shows a pair's conclusion, which is its whole table of results, by default at the moment shown. */
export const showPairConclusion = ({ store }: Session, atMicros?: Micros): void =>
  usePageLayout.setState({ pairConclusion: keyOf(store.getState(), atMicros) });

/** Returns from a pair's conclusion to its clusters. */
export const hidePairConclusion = (): void => usePageLayout.setState({ pairConclusion: null });

/** Returns whether a pair shows its conclusion. */
export const isPairConclusionShown = ({ store }: Session): boolean =>
  usePageLayout.getState().pairConclusion === keyOf(store.getState());

/** Returns `isPairConclusionShown` as a React hook. */
export const useIsPairConclusionShown = (): boolean => {
  const key = usePageLayout(({ pairConclusion }) => pairConclusion);
  return useSession((state) => key === keyOf(state));
};

/**
 * Returns whether a presented pair shows its stages, its side view or both. A request's waits are drawn in the side
 * view, so they make it visible.
 */
export const usePairVisibleViews = (): VisibleViews => {
  const chosen = usePageLayout(({ pairPictures }) => pairPictures);
  const hasWait = useSession(({ sideView }) => isWaitTab(sideView));
  if (useIsPairConclusionShown()) return 'side';
  return hasWait && chosen === 'stage' ? 'both' : chosen;
};

/** Chooses what a presented pair shows. Choosing the clusters alone closes a request's waits. */
export const choosePairVisibleViews = (
  sessions: readonly Session[],
  pictures: VisibleViews,
): void => {
  if (pictures === 'stage') for (const each of sessions) each.chooseSideView('figure');
  pageLayoutActions.showPairPictures(pictures);
};

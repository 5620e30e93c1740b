import { type CourseContext, useCourseContext } from '../course/context.ts';
import { pageSession } from '../store.ts';
import { saveLastAddressOfHistoryEntry, takeLastAddressOfHistoryEntry } from './final-address.ts';
import { beginPageNavigation } from './opening.ts';
import { type Router, saveUndoStepsForHistoryEntry, stopWaitingForLink } from './router.ts';

/** A page that the user has left for a link. */
export interface PreviousPageRecord {
  readonly entryId: string;
  readonly hash: string;
  /** Stops opening the link, and shows the page again in the current entry. */
  readonly restore: () => void;
}

/**
 * Records the page that the user is leaving for another history entry, so that it can be restored. Restoring it
 * downloads nothing, because the connection may have stalled.
 * @param context the course's context before the other entry changed it
 */
export const recordPageBeingLeft = (router: Router, context: CourseContext): PreviousPageRecord => {
  const { bar, writer } = router;
  const { greeting, route, sharedRun, storyDetails } = pageSession.store.getState();
  const [entryId, place, steps] = [bar.id(), pageSession.currentPlace(), pageSession.undoSteps()];
  const hash = writer.latest() ?? bar.written();
  if (hash !== bar.written()) saveLastAddressOfHistoryEntry(entryId, hash);

  const reopen = (): void => {
    if (route.kind !== 'run') {
      if (route.kind !== 'loading') pageSession.navigate(route);
    } else if (place !== null) {
      const options = { ...place, greeting, storyDetails, remember: false };
      pageSession.open(place.protocol, place.scenario, place.atMicros, options);
      pageSession.store.setState({ sharedRun });
      pageSession.restoreUndoSteps(steps);
    }
  };

  const restore = (): void => {
    beginPageNavigation();
    // Stop the address from following the session until the page has been restored.
    router.navigation.isArriving = true;
    bar.accept();
    takeLastAddressOfHistoryEntry(bar.id());
    useCourseContext.setState({ ...context, requested: undefined }, true);
    if (pageSession.store.getState().route !== route) reopen();
    saveUndoStepsForHistoryEntry(router);
    stopWaitingForLink(router);
    if (route.kind === 'run') writer.update();
  };

  return { entryId, hash, restore };
};

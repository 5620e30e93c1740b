import { createStore, type StoreApi } from 'zustand';
import { useReturnToPreviousPage } from '../../../session/routing/opening.ts';
import { pageSession } from '../../../session/store.ts';
import { countPending } from '../../../ui/pending.ts';

/** A link or a panel that has been loading for too long. */
export interface StalledDownload {
  /** True if giving up returns to the previous page. Otherwise it closes any open dialog. */
  readonly leadsBack: boolean;
  readonly giveUp: () => void;
}

const CHECK_MILLIS = 500;

/** A load is reported as stalled after this many consecutive checks. */
const MAX_CHECKS = 7;

/** Returns the set of the page's files that are downloading. Every lazy import adds a preload link for each. */
const watchDownloads = (): ReadonlySet<Node> => {
  const downloads = new Set<Node>();
  new MutationObserver((changes) => {
    for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes]))
      if (node instanceof HTMLLinkElement && /preload|stylesheet/.test(node.rel))
        downloads.add(node);
  }).observe(document.head, { childList: true });
  for (const type of ['load', 'error'])
    document.head.addEventListener(
      type,
      ({ target }) => target instanceof Node && downloads.delete(target),
      true,
    );
  return downloads;
};

/**
 * Returns a store that reports a stall when a link, or a part of the page, has been waiting for a download for a few
 * seconds. Pressing Escape gives up on it.
 */
export const watchForStalledDownloads = (): StoreApi<StalledDownload | null> => {
  const stall = createStore<StalledDownload | null>(() => null);
  const downloads = watchDownloads();
  let checks = 0;
  /** The number of loads that the user has given up on, but which are still pending. */
  let ignoredCount = 0;
  /**
   * True if the current wait began with opening a link. The link can count as opened before the new page's code has
   * arrived.
   */
  let isSinceLink = false;

  const report = (leadsBack: boolean): StalledDownload => ({
    leadsBack,
    giveUp: () => {
      if (leadsBack) useReturnToPreviousPage.getState()?.goBack();
      else pageSession.closeDialog();
      // Ignore all current loads. The next check lowers this count to the number that are still pending.
      ignoredCount = Number.POSITIVE_INFINITY;
      checks = 0;
      stall.setState(null, true);
    },
  });

  const check = (): void => {
    const { isOpeningLink, route } = pageSession.store.getState();
    const count = Number(isOpeningLink) + (downloads.size > 0 ? countPending() : 0);
    ignoredCount = Math.min(ignoredCount, count);
    checks = count > ignoredCount ? checks + 1 : 0;
    isSinceLink &&= checks > 0;
    const isPageMissing = isOpeningLink || (isSinceLink && route.kind !== 'run');
    const leadsBack = isPageMissing && useReturnToPreviousPage.getState() !== null;
    if (checks < MAX_CHECKS) stall.setState(null, true);
    else if (stall.getState()?.leadsBack !== leadsBack) stall.setState(report(leadsBack), true);
  };

  window.setInterval(check, CHECK_MILLIS);
  pageSession.store.subscribe(({ isOpeningLink }, before) => {
    if (!isOpeningLink || before.isOpeningLink) return;
    isSinceLink = true;
    checks = 0;
    ignoredCount = Math.min(ignoredCount, countPending());
  });
  // Listen in the capture phase, ahead of the page's own listeners, because the page ignores keys while a link opens.
  window.addEventListener(
    'keydown',
    (event) => {
      const shown = stall.getState();
      if (event.key !== 'Escape' || shown === null) return;
      // Stop the event if this Escape has a job of its own, or the page would also close whatever else is open, such as
      // Setup.
      if (shown.leadsBack || pageSession.store.getState().dialog !== null)
        event.stopImmediatePropagation();
      shown.giveUp();
    },
    true,
  );
  return stall;
};

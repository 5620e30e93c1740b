import { createStore, type StoreApi } from 'zustand';
import { useReturnToPreviousPage } from '../../../session/routing/opening.ts';
import { pageSession } from '../../../session/store.ts';
import { countPending } from '../../../ui/pending.ts';

/** A link or a panel that has kept the user waiting. */
export interface StalledDownload {
  /** Whether giving up returns to the page before. */
  readonly leadsBack: boolean;
  readonly giveUp: () => void;
}

const CHECK_MILLIS = 500;

/** A wait is reported after this many checks. */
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

/** Reports a link, or a part that waits for a download, after a few seconds. Esc gives it up. */
export const watchForStalledDownloads = (): StoreApi<StalledDownload | null> => {
  const stall = createStore<StalledDownload | null>(() => null);
  const downloads = watchDownloads();
  let checks = 0;
  /** The waits that the user has given up, but which go on. */
  let ignoredCount = 0;
  /** Whether the wait began with a link. A page opens before its own code has arrived. */
  let isSinceLink = false;

  const report = (leadsBack: boolean): StalledDownload => ({
    leadsBack,
    giveUp: () => {
      if (leadsBack) useReturnToPreviousPage.getState()?.goBack();
      else pageSession.closeDialog();
      // The next check lowers this to the waits that are left.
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
  // This listener precedes those of the page, which ignores keys while a link opens.
  window.addEventListener(
    'keydown',
    (event) => {
      const shown = stall.getState();
      if (event.key !== 'Escape' || shown === null) return;
      // Otherwise the page closes whatever else is open, such as Setup.
      if (shown.leadsBack || pageSession.store.getState().dialog !== null)
        event.stopImmediatePropagation();
      shown.giveUp();
    },
    true,
  );
  return stall;
};

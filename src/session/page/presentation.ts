import { isSideViewTabName, LEGACY_LINK_QUESTION } from '../routing/shown-view.ts';
import { pageSession } from '../store.ts';
import { pageLayoutActions, usePageLayout, VISIBLE_VIEW_CHOICES } from './layout.ts';
import { showsOnlyWhatIfTable } from './open-table.ts';

const readAddress = (): void => {
  const query = new URLSearchParams(location.search);
  const view = query.get('view') ?? '';
  const pictures = VISIBLE_VIEW_CHOICES.find((each) => each === query.get('show'));
  // Addresses from earlier releases name the tab in the `view` query parameter, and not in the hash.
  if (view === 'what-if')
    pageSession.store.setState(({ run, whatIf }) => ({
      whatIf: whatIf ?? run?.scenario.freePlay?.question ?? LEGACY_LINK_QUESTION,
    }));
  if (isSideViewTabName(view)) pageSession.chooseSideView(view);
  if (pictures) pageLayoutActions.showPictures(pictures);
};

const writeAddress = (): void => {
  const { isPresenting, pictures } = usePageLayout.getState();
  if (!isPresenting) return;
  pageLayoutActions.writeQuery({
    present: '',
    view: null,
    show: pictures === 'both' ? null : pictures,
  });
};

/** Gives a What if table the whole width until a run plays beside it. Returns a function that stops doing so. */
const widenTables = (): (() => void) => {
  let wasWide = false;
  const follow = (): void => {
    const { isOpeningLink, run } = pageSession.store.getState();
    const isWide = showsOnlyWhatIfTable(run);
    if (isWide === wasWide || isOpeningLink) return;
    wasWide = isWide;
    pageLayoutActions.showPictures(isWide ? 'side' : 'both');
  };
  follow();
  return pageSession.store.subscribe(follow);
};

const keepAwake = (signal: AbortSignal): void => {
  const lock = async (): Promise<void> => {
    // Ignore a failure to get the wake lock, which needs HTTPS and can be refused on battery power.
    const held = await navigator.wakeLock?.request('screen').catch(() => undefined);
    const release = (): void => void held?.release();
    if (signal.aborted) release();
    else signal.addEventListener('abort', release);
  };
  void lock();
  // The browser releases the lock whenever the tab is hidden.
  document.addEventListener('visibilitychange', () => document.hidden || void lock(), { signal });
};

/**
 * Starts presentation mode's effects: keeps the screen awake, and stores in the address whether the stage or the side
 * view is shown alone, for a reload. Returns a function that ends them.
 */
export const startPresentation = (): (() => void) => {
  const lifetime = new AbortController();
  const { signal } = lifetime;
  const stopWidening = widenTables();
  readAddress();
  keepAwake(signal);
  const unsubscribe = usePageLayout.subscribe(
    (now, before) => now.pictures === before.pictures || writeAddress(),
  );
  // Back can return to a history entry from before the presentation.
  window.addEventListener('popstate', writeAddress, { signal });
  writeAddress();
  document.documentElement.toggleAttribute('data-presenting', true);
  return () => {
    lifetime.abort();
    unsubscribe();
    stopWidening();
    document.documentElement.removeAttribute('data-presenting');
    if (document.fullscreenElement) void document.exitFullscreen();
  };
};

import { isTab, RELEASED_QUESTION } from '../routing/shown-view.ts';
import { session } from '../store.ts';
import { PICTURES, pageLayout, usePageLayout } from './layout.ts';
import { hasOnlyTable } from './open-table.ts';

const readAddress = (): void => {
  const query = new URLSearchParams(location.search);
  const view = query.get('view') ?? '';
  const pictures = PICTURES.find((each) => each === query.get('show'));
  // Released addresses have the tab here, and not in the hash.
  if (view === 'what-if')
    session.store.setState(({ run, whatIf }) => ({
      whatIf: whatIf ?? run?.scenario.freePlay?.question ?? RELEASED_QUESTION,
    }));
  if (isTab(view)) session.chooseSideView(view);
  if (pictures) pageLayout.showPictures(pictures);
};

const writeAddress = (): void => {
  const { isPresenting, pictures } = usePageLayout.getState();
  if (!isPresenting) return;
  pageLayout.writeQuery({
    present: '',
    view: null,
    show: pictures === 'both' ? null : pictures,
  });
};

/** Gives a table the whole width until something plays beside it. Returns a function that stops. */
const widenTables = (): (() => void) => {
  let wasWide = false;
  const follow = (): void => {
    const { isOpeningLink, run } = session.store.getState();
    const isWide = hasOnlyTable(run);
    if (isWide === wasWide || isOpeningLink) return;
    wasWide = isWide;
    pageLayout.showPictures(isWide ? 'side' : 'both');
  };
  follow();
  return session.store.subscribe(follow);
};

const keepAwake = (signal: AbortSignal): void => {
  const lock = async (): Promise<void> => {
    // A presentation goes on without the lock, which needs HTTPS and can be refused on battery.
    const held = await navigator.wakeLock?.request('screen').catch(() => undefined);
    const release = (): void => void held?.release();
    if (signal.aborted) release();
    else signal.addEventListener('abort', release);
  };
  void lock();
  // The browser releases the lock whenever the tab is hidden.
  document.addEventListener('visibilitychange', () => document.hidden || void lock(), { signal });
};

/** Keeps the screen awake, and the choice of pictures in the address for a reload. Returns a function that stops. */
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

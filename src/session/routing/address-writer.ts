import { lazy } from '../../kit/protocol/lazy.ts';
import { withView } from '../../scenario/links/view.ts';
import { seekStoppedHere } from '../playback/stopped-seek.ts';
import type { RunLocation } from '../state.ts';
import { session } from '../store.ts';
import type { AddressBar } from './address-bar.ts';
import { refreshFinalAddress } from './final-address.ts';
import { isAsShared } from './link-note.ts';
import { libraryAddress } from './page-links.ts';
import type { Route } from './route.ts';

/** A browser allows 100 or 200 changes of address in ten seconds, and then ignores links too. */
const MAX_PROMPT_WRITES = 30;
const PROMPT_WINDOW_MILLIS = 10_000;

/** All other writes wait this long, which stays well within those limits. */
const INTERVAL_MILLIS = 500;

/** Each change encodes a link and is a navigation to the browser, so Play's time waits this many intervals. */
const INTERVALS_IN_PLAY = 10;

const TOO_LARGE =
  'This run is too large for the address, so a reload would lose your latest changes. To keep them, save the run from the Script panel.';

/** Returns the place that a reload opens. That is the goal of a long seek, and a note's moment during its replay. */
const placeForAddress = (): RunLocation | null => {
  const place = session.currentPlace();
  if (place === null) return null;
  const state = session.store.getState();
  const { pendingSeek, sharedRun } = state;
  if (sharedRun?.note?.status === 'replaying' && isAsShared(state))
    return { ...sharedRun, view: { ...place.view, note: sharedRun.note.packed } };
  if (pendingSeek?.kind === 'towards')
    return { ...place, atMicros: pendingSeek.atMicros, eventCount: null };
  return { ...place, ...seekStoppedHere(state)?.goal };
};

/** Returns the address of a page that keeps its state in its route, or else null. A lab's is that of its draft. */
export const addressOfPage = (route: Route): string | null => {
  if (route.kind === 'library') return libraryAddress(route.page, route.query, route.section);
  return route.kind === 'lab' || route.kind === 'design' || route.kind === 'role-play'
    ? route.hash
    : null;
};

/**
 * Creates the writer that copies the session into the address. It records only that the address is behind, and
 * writes whatever the session holds by then, so no write can be late or out of order.
 */
export const createAddressWriter = (bar: AddressBar) => {
  let encode: ((place: RunLocation) => string | null) | undefined;
  let hasChanged = false;
  let timer = 0;
  let promptWrites = 0;
  /** The parts of the address last written, apart from its time. */
  let writtenParts: readonly unknown[] = [];
  let warnedOpening = -1;

  const loadEncoder = lazy(async () => {
    try {
      encode = (await import('./encode-place.ts')).encodeAddress;
    } catch (error) {
      reportError(error);
    }
  });

  const partsNow = (): readonly unknown[] => {
    const { run, topLine, tree } = session.store.getState();
    return [run?.scenario, tree, topLine];
  };

  const isPlaying = (): boolean => {
    const { mode, pendingSeek, route } = session.store.getState();
    return mode === 'playing' && route.kind === 'run' && pendingSeek === null;
  };

  const isBehind = (): boolean => hasChanged || isPlaying();

  const addressOf = (place: RunLocation | null): string | null =>
    (place && encode?.(place)) ?? null;

  const latest = (): string | null => {
    const { route } = session.store.getState();
    if (!isBehind()) return bar.written();
    return route.kind === 'run' ? addressOf(placeForAddress()) : addressOfPage(route);
  };

  const warnOfSize = (): void => {
    const { notices, opening, route } = session.store.getState();
    if (encode === undefined || route.kind !== 'run' || opening === warnedOpening) return;
    warnedOpening = opening;
    session.store.setState({ notices: [...notices, TOO_LARGE] });
  };

  const write = (): void => {
    // The user may have followed a link whose event has not arrived yet.
    if (!hasChanged || !bar.isCurrent()) return;
    const hash = latest();
    if (hash !== null && hash !== bar.written() && !bar.show(hash)) {
      writeSoon(INTERVALS_IN_PLAY);
      return;
    }
    writtenParts = partsNow();
    hasChanged = hash === null;
    if (hash === null) warnOfSize();
    else refreshFinalAddress(bar.id(), hash);
  };

  /** An action is shown first: encoding a link would hold up its glide and its messages. */
  const writeAfterPaint = async (): Promise<void> => {
    await Promise.all([loadEncoder(), session.relay.whenIdle()]);
    write();
  };

  const writeSoon = (intervals = 1): void => {
    timer ||= window.setTimeout(() => {
      timer = 0;
      const hasOnlyPlayed =
        isPlaying() && partsNow().every((part, index) => part === writtenParts[index]);
      // Encoding a link drops frames, and the motion to the next stop is short.
      if ((hasOnlyPlayed && intervals < INTERVALS_IN_PLAY) || session.playback.isDriven())
        writeSoon(intervals + 1);
      else if (hasChanged) void writeAfterPaint();
    }, INTERVAL_MILLIS);
  };

  /** Writes the address after a pause. */
  const schedule = (): void => {
    hasChanged = true;
    writeSoon();
  };

  /** Writes the address promptly, unless the user is acting faster than the browser allows. */
  const update = (): void => {
    schedule();
    if (promptWrites >= MAX_PROMPT_WRITES || session.playback.isDriven()) return;
    promptWrites += 1;
    window.setTimeout(() => promptWrites--, PROMPT_WINDOW_MILLIS);
    if (session.store.getState().route.kind === 'run') void writeAfterPaint();
    else write();
  };

  return {
    loadEncoder,
    schedule,
    update,

    /** Returns the address of a place, or null if it is too large or the codec has not arrived. */
    addressOf,

    /** Returns the address that the session should have now, or null as `addressOf` does. */
    latest,

    /** Updates the address if it names another view than the one shown. */
    updateView(): void {
      const written = bar.written();
      if (withView(written, placeForAddress()?.view ?? {}) !== written) update();
    },

    /** Catches up at once, since the user may be about to copy the address. */
    flush(): void {
      hasChanged = isBehind();
      write();
      if (hasChanged) void writeAfterPaint();
    },

    /** Drops all changes that have not been written. */
    cancel(): void {
      window.clearTimeout(timer);
      timer = 0;
      hasChanged = false;
    },
  };
};

export type AddressWriter = ReturnType<typeof createAddressWriter>;

import { isFreePlay } from '../../protocols/free-play.ts';
import { withView } from '../../scenario/links/view.ts';
import { submissionOf } from '../labs/protocol.ts';
import { type Place, session } from '../store.ts';
import type { AddressBar } from './address-bar.ts';
import { isAsShared } from './link-note.ts';
import type { Link } from './route.ts';

/** Browsers limit the rate of address changes. This interval stays well within their limits. */
const MIN_MILLIS_BETWEEN_CHANGES = 500;

/** Each change encodes a link and is a navigation to the browser, so Play's time waits this many intervals. */
const INTERVALS_IN_PLAY = 10;

/** Returns the place that a reload opens. During a note's replay, that is still the note's moment. */
export const placeForAddress = (): Place | null => {
  const place = session.currentPlace();
  const state = session.store.getState();
  const { sharedRun } = state;
  return sharedRun?.note?.status === 'replaying' && place && isAsShared(state)
    ? { ...sharedRun, view: { ...place.view, note: sharedRun.note.packed } }
    : place;
};

/**
 * Creates the functions that put the open run into the address, at once or at a throttled rate.
 * @param currentSignal returns the signal of the last navigation, since a new one aborts pending writes
 */
export const createAddressWriter = (
  bar: AddressBar,
  encode: (place: Place) => Promise<Link>,
  currentSignal: () => AbortSignal,
) => {
  let timer = 0;
  /** The parts of the address last written, apart from its time. */
  let writtenParts: readonly unknown[] = [];

  const write = (place: Place | null, newStep: number | null = null): void => {
    // A lab's address reopens its draft, so it never contains the code of a run.
    if (place === null || submissionOf(place.protocol) !== null) return;
    const signal = currentSignal();
    const { topLine, tree } = session.store.getState();
    writtenParts = [place.scenario, tree, topLine];
    bar.enqueue(async () => {
      await new Promise<void>((resolve) => session.relay.whenPainted(resolve));
      const link = await encode(place);
      // The user may have followed a link whose event has not arrived yet.
      if (signal.aborted || !bar.isCurrent()) return;
      // A scenario too large for a link leaves the address as it is; the share window says why.
      if (link.kind === 'problem') return;
      // The view may have changed while the codec was loading, and a reload must not bring back a hidden answer.
      const now = placeForAddress();
      const isSameRun = now?.scenario === place.scenario;
      bar.showStep(isSameRun ? withView(link.hash, now.view ?? {}) : link.hash, newStep);
    });
  };

  /** Whether Play is on, and has changed nothing but the time since the last write. */
  const hasOnlyPlayed = (): boolean => {
    const { mode, run, topLine, tree } = session.store.getState();
    const parts = [run?.scenario, tree, topLine];
    return mode === 'playing' && parts.every((part, index) => part === writtenParts[index]);
  };

  const writeSoon = (intervals = 1): void => {
    timer = window.setTimeout(() => {
      timer = 0;
      const waits = intervals < INTERVALS_IN_PLAY && hasOnlyPlayed();
      // Encoding a link drops frames, and the motion to the next stop is short.
      if (waits || session.playback.isDriven()) writeSoon(intervals + 1);
      else write(placeForAddress());
    }, MIN_MILLIS_BETWEEN_CHANGES);
  };

  /** Writes a change of view at once, because a reload must not show a class the answers that were just hidden. */
  const writeView = (): void => {
    const place = placeForAddress();
    const written = bar.written();
    const hash = withView(written, place?.view ?? {});
    if (place === null || hash === written || !bar.isCurrent()) return;
    // Free play needs its time, which takes the codec.
    if (!/[?&]t=/.test(written) && (isFreePlay(place.scenario) || written.length <= '#/'.length)) {
      write(place);
      return;
    }
    bar.show(hash);
    // A write of an earlier run may still be under way.
    const { pendingSeek, stoppedSeek } = session.store.getState();
    if (timer === 0 && pendingSeek === null && stoppedSeek === null) writeSoon();
  };

  return {
    write,
    writeView,

    /** Writes the address after a pause, unless a write is already waiting. */
    schedule(): void {
      if (timer === 0) writeSoon();
    },

    cancel(): void {
      window.clearTimeout(timer);
      timer = 0;
    },

    /** Whether the run has moved since its address was written. */
    isBehind(): boolean {
      const { mode, pendingSeek, route } = session.store.getState();
      return timer !== 0 || (mode === 'playing' && route.kind === 'run' && pendingSeek === null);
    },
  };
};

export type AddressWriter = ReturnType<typeof createAddressWriter>;

import { createStore, type StoreApi } from 'zustand';
import { readClock } from '../../runtime/clock.ts';
import type { SessionState } from '../state.ts';
import { choosePanelUpdateTiming, type PanelUpdateTiming } from './choose-update.ts';

/** Panels catch up with a drag once the pointer has rested for this many frames. */
const FRAMES_AT_REST = 4;
/** A panel that reads the run is out of date once one of these has changed. */
const SHOWN = ['run', 'revision', 'mode', 'subject', 'playCaption'] as const;

/** Creates a store that changes whenever panels should read the run again. `flush` makes a change and renders it. */
export const createPanelThrottle = (
  readMode: () => SessionState['mode'],
  flush: (change: () => void) => void,
) => {
  const updates = createStore(() => ({ canWait: false }));
  let pending: PanelUpdateTiming | null = null;
  let [panels, timer, frame, updatedAtMillis, renderMillis] = [0, 0, 0, 0, 0];

  const cancel = (): void => {
    window.clearTimeout(timer);
    cancelAnimationFrame(frame);
  };

  const publish = (canWait = false): void => {
    cancel();
    pending = null;
    updatedAtMillis = readClock();
    updates.setState({ canWait: canWait && readMode() === 'playing' });
  };

  const publishAfter = (frames: number): void => {
    frame = requestAnimationFrame(() => (frames > 1 ? publishAfter(frames - 1) : publish()));
  };

  /**
   * Schedules an update. Even one that is already due runs in a task of its own, so that the stage is painted first.
   */
  const schedule = (update: PanelUpdateTiming): void => {
    const intervalMillis = Math.min(update.intervalMillis, pending?.intervalMillis ?? Infinity);
    const canWait = update.canWait && pending?.canWait !== false;
    const waitMillis = Math.max(0, updatedAtMillis + intervalMillis - readClock());
    cancel();
    pending = { intervalMillis, canWait };
    timer = window.setTimeout(() => flush(() => publish(canWait)), waitMillis);
    if (readMode() === 'scrubbing') publishAfter(FRAMES_AT_REST);
  };

  return {
    ...updates,
    subscribe(listener: Parameters<typeof updates.subscribe>[0]): () => void {
      const unsubscribe = updates.subscribe(listener);
      panels += 1;
      return () => {
        unsubscribe();
        panels -= 1;
        if (panels === 0) cancel();
      };
    },

    /** Follows a session's store for as long as that exists. */
    watch(store: StoreApi<SessionState>): void {
      let eventCount = 0;
      store.subscribe((state, before) => {
        if (SHOWN.every((name) => state[name] === before[name])) return;
        const fromEvent = eventCount;
        eventCount = state.run?.eventCount ?? 0;
        if (panels === 0) return;
        const update = choosePanelUpdateTiming(state, before, fromEvent, readMode(), renderMillis);
        if (update === null) publish();
        else schedule(update);
      });
    },

    /** Records how long an update took to appear. */
    recordRender(millis: number): void {
      renderMillis = millis;
    },
  };
};

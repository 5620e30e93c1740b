import type { StoreApi } from 'zustand';

/** A store as one part of the page sees it. Its state is always current, but it may report a change late. */
export type DeferredStoreView<State> = Pick<
  StoreApi<State>,
  'getInitialState' | 'getState' | 'subscribe'
>;

/** A part of the page: a group of components whose store notifications can be delayed together. */
export interface RenderGroup {
  /**
   * Returns this part's view of a store, which is the same object for each call with that store. A part can use several
   * stores, as a pair's table does.
   */
  readonly feedOf: <State>(store: DeferredStoreView<State>) => DeferredStoreView<State>;
  readonly isHeld: () => boolean;
  readonly hold: () => void;
  /** Ends the delay, and notifies each listener once of all the changes that it has missed. */
  readonly release: () => void;
  /** Calls a listener at each release, until the returned function is called. */
  readonly onRelease: (listener: () => void) => () => void;
}

/** Creates a part, which passes changes on at once until it is held. */
export const createRenderGroup = (): RenderGroup => {
  const feeds = new WeakMap<object, unknown>();
  const releaseListeners = new Set<() => void>();
  let isHeld = false;

  const onRelease: RenderGroup['onRelease'] = (listener) => {
    releaseListeners.add(listener);
    return () => void releaseListeners.delete(listener);
  };

  const createFeed = <State>({
    getInitialState,
    getState,
    subscribe,
  }: DeferredStoreView<State>): DeferredStoreView<State> => ({
    getInitialState,
    getState,
    subscribe(listener) {
      // This tracks its own previous state, because the store can report changes out of order. If an earlier
      // listener reacts to A → B by setting C, the store tells this one of B → C first, and of A → B afterwards.
      let lastReported = getState();
      const catchUp = (): void => {
        const before = lastReported;
        lastReported = getState();
        if (lastReported !== before) listener(lastReported, before);
      };
      const stopCatchingUp = onRelease(catchUp);
      const unsubscribe = subscribe(() => {
        if (!isHeld) catchUp();
      });
      return () => {
        stopCatchingUp();
        unsubscribe();
      };
    },
  });

  return {
    feedOf<State>(store: DeferredStoreView<State>) {
      if (!feeds.has(store)) feeds.set(store, createFeed(store));
      return feeds.get(store) as DeferredStoreView<State>; // The feed was stored under this store just above.
    },
    isHeld: () => isHeld,
    hold() {
      isHeld = true;
    },
    release() {
      if (!isHeld) return;
      isHeld = false;
      for (const listener of releaseListeners) listener();
    },
    onRelease,
  };
};

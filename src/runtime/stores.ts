/* Test files share loaded modules, so every store that lives as long as its module registers here to be reset. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';

/** A session or a job. */
interface StoreOwner<State> {
  readonly store: StoreApi<State>;
  readonly cancel?: () => void;
}

const resets: (() => void)[] = [];

/**
 * Creates and registers a module-level zustand store, which is also a hook. A reset calls `initialState` again,
 * because it may read the browser's storage.
 */
export const createGlobalStore = <State>(
  initialState: () => State,
): UseBoundStore<StoreApi<State>> => {
  const store = create(initialState);
  resets.push(() => store.setState(initialState(), true));
  return store;
};

/** Registers a module-level session or job, which creates its own store, and returns it. */
export const registerGlobal = <State, Owner>(owner: Owner & StoreOwner<State>): Owner => {
  resets.push(() => {
    owner.cancel?.();
    owner.store.setState(owner.store.getInitialState(), true);
  });
  return owner;
};

/** Gives every registered store its initial state. */
export const resetGlobalStores = (): void => {
  for (const reset of resets) reset();
};

/* Test files share loaded modules, so every store that lives as long as its module registers here to be reset. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';

/** A session or a job. */
interface StoreOwner<State> {
  readonly store: StoreApi<State>;
  readonly cancel?: () => void;
}

/** For each registered store, the function that gives it its initial state. */
export const storeResets: (() => void)[] = [];

/**
 * Creates and registers a module-level zustand store, which is also a hook. A reset calls `initialState` again,
 * because it may read the browser's storage.
 */
export const createGlobalStore = <State>(
  initialState: () => State,
): UseBoundStore<StoreApi<State>> => {
  const store = create(initialState);
  storeResets.push(() => store.setState(initialState(), true));
  return store;
};

/** Registers a module-level session or job, which creates its own store, and returns it. */
export const registerGlobal = <State, Owner>(owner: Owner & StoreOwner<State>): Owner => {
  storeResets.push(() => {
    owner.cancel?.();
    owner.store.setState(owner.store.getInitialState(), true);
  });
  return owner;
};

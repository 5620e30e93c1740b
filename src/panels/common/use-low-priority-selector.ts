import { startTransition, useEffect, useReducer } from 'react';
import type { DeferredStoreView } from '../../session/paint/render-group.ts';
import { useContextSession, useRenderGroup } from '../../session/store.ts';

/**
 * Selects state from a store, like `useStore`, but re-renders at low priority unless playback is paused. `useStore`
 * renders synchronously, which would add a whole panel's render to the click that changed the state. `select` must be a
 * stable function.
 */
export const useLowPrioritySelector = <State, Slice>(
  source: DeferredStoreView<State>,
  select: (state: State) => Slice,
): Slice => {
  // Subscribe through `feedOf`, so that while the page's view is frozen this component does not update ahead of the
  // rest.
  const session = useContextSession();
  const store = useRenderGroup().feedOf(source);
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const slice = select(store.getState());
  useEffect(() => {
    const check = (): void => {
      if (Object.is(select(store.getState()), slice)) return;
      if (session.store.getState().mode === 'paused') renderAgain();
      else startTransition(renderAgain);
    };
    check();
    return store.subscribe(check);
  }, [session, store, select, slice]);
  return slice;
};

/** Selects all of a store's state. */
export const selectWholeState = <State>(state: State): State => state;

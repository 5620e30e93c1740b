import type { StoreApi } from 'zustand';
import { createOwner, loadAndApply } from '../../workers/owner.ts';
import type { SessionState } from '../state.ts';

/** Like `loadAndApply`, but tied to the open run: the load is aborted if that run is replaced. */
export const loadAndApplyForCurrentRun = <Value>(
  store: StoreApi<SessionState>,
  load: (signal: AbortSignal) => Promise<Value>,
  apply: (value: Value) => void,
  fail: (error: unknown) => void,
): Promise<void> => {
  const owner = createOwner();
  // Compare with the current run, because a listener that is added while the store reports a new run also receives that
  // report.
  const { run: own } = store.getState();
  const unsubscribe = store.subscribe(({ run }) => run === own || owner.abort());
  return loadAndApply(owner.begin(), load, apply, fail).finally(unsubscribe);
};

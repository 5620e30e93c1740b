import { debounce } from 'es-toolkit/function';
import { useEffect, useMemo } from 'react';
import type { ScenarioChanges } from '../../../narration/setup.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { useContextSession } from '../../../session/store.ts';

/** The debounce delay, which is long enough for the user to type the next digit of a number. */
const TYPING_MILLIS = 500;

/**
 * Debounces changes to the setup. The latest change passed to `schedule` is applied after a pause in typing, or at once
 * on `flush`. Scheduling null or unmounting cancels the pending change.
 */
export const useDeferredSetup = () => {
  const session = useContextSession();
  const deferred = useMemo(() => {
    let isAccepted = true;
    const schedule = debounce((changes: ScenarioChanges | null): void => {
      isAccepted = changes === null || applySetup(session, changes);
    }, TYPING_MILLIS);
    /** Applies the pending change now. Returns false if it was rejected. */
    const flush = (): boolean => {
      isAccepted = true;
      schedule.flush();
      return isAccepted;
    };
    return { flush, schedule };
  }, [session]);
  useEffect(() => deferred.schedule.cancel, [deferred]);
  return deferred;
};

import { debounce } from 'es-toolkit/function';
import { useEffect, useMemo } from 'react';
import type { ScenarioChanges } from '../../../narration/setup.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { useContextSession } from '../../../session/store.ts';

/** Long enough to type the next digit of a number. */
const TYPING_MILLIS = 500;

/** Applies the latest change of setup after a pause in typing, or on `flush`. Scheduling null withdraws it, and so does unmounting. */
export const useDeferredSetup = () => {
  const session = useContextSession();
  const deferred = useMemo(() => {
    let isAccepted = true;
    const schedule = debounce((changes: ScenarioChanges | null): void => {
      isAccepted = changes === null || applySetup(session, changes);
    }, TYPING_MILLIS);
    /** Returns false if the change was refused. */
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

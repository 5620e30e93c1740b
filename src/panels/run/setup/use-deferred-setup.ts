import { useEffect, useRef } from 'react';
import type { ScenarioChanges } from '../../../narration/setup.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { useOwnSession } from '../../../session/store.ts';

/** Long enough to type the next digit of a number. */
const TYPING_MILLIS = 500;

/** Applies the latest change of setup after a pause in typing, or on `flush`. Scheduling null withdraws it, and so does unmounting. */
export const useDeferredSetup = () => {
  const own = useOwnSession();
  const pending = useRef<ScenarioChanges | null>(null);
  const timer = useRef(0);
  useEffect(() => () => window.clearTimeout(timer.current), []);
  /** Returns false if the change was refused. */
  const flush = (): boolean => {
    const { current: changes } = pending;
    pending.current = null;
    return changes === null || applySetup(own, changes);
  };
  const schedule = (changes: ScenarioChanges | null): void => {
    pending.current = changes;
    window.clearTimeout(timer.current);
    timer.current = window.setTimeout(flush, TYPING_MILLIS);
  };
  return { flush, schedule };
};

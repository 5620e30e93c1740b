import { useContext, useEffect, useLayoutEffect } from 'react';
import { createGlobalStore } from '../../runtime/stores.ts';
import { pageSession, useContextSession, useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import { useVerdicts } from '../../session/verdicts/verdict-store.ts';
import type { Run } from '../../sim/run/run.ts';
import { LoadListener } from '../../ui/lazy-component.tsx';

type HarmCode = typeof import('./harm-code.ts');

const useLoadedCode = createGlobalStore<HarmCode | null>(() => null);

const keepCode = (code: HarmCode): void => useLoadedCode.setState(code, true);

/** Loads the code that marks a violation. If that fails, the verdict still names the violation. */
export const loadViolationMarkModule = (): Promise<void> =>
  import('./harm-code.ts').then(keepCode, reportError);

/** Returns whether a run may have a violation, even without a verdict: a monitor has found one, or the algorithm is altered. */
export const mayHaveViolation = ({ broken, scenario }: Run): boolean =>
  Boolean(broken[0] ?? scenario.rulesOff?.[0] ?? scenario.changes);

/**
 * Returns whether the stage's run may have a violation. Only the page's main run has verdicts to say so. Any other run
 * counts as soon as it has a request.
 */
const useIsSuspect = (): boolean => {
  const hasVerdicts = useContextSession().store === pageSession.store;
  const isViolated = useVerdicts(({ convergence, judged }) =>
    [convergence, ...(judged?.verdicts ?? [])].some((each) => each?.kind === 'violated'),
  );
  return useSession(({ run }) => {
    if (run === null) return false;
    if (mayHaveViolation(run)) return true;
    return hasVerdicts ? isViolated : run.operations.length > 0;
  });
};

/**
 * Keeps the session's `harm` (the violation that the stage marks) up to date, and returns the code that draws it.
 * Returns null until that code has loaded, and near a question.
 */
export const useViolationMarkModule = (): HarmCode | null => {
  const { store } = useContextSession();
  const code = useLoadedCode();
  const onLoad = useContext(LoadListener);
  const run = useSession((state) => state.run);
  const isSuspect = useIsSuspect();
  const isShown = !useIsNearQuestion() && isSuspect;
  useEffect(() => {
    if (isSuspect) onLoad(loadViolationMarkModule());
  }, [isSuspect, onLoad]);
  useLayoutEffect(
    () => (run && isShown ? code?.keepMarkedViolationUpdated(store, run) : undefined),
    [code, store, run, isShown],
  );
  return isShown ? code : null;
};

import { useEffect, useState } from 'react';
import { beginPageNavigation } from '../../session/routing/opening.ts';
import { InputError } from '../../text/input-error.ts';
import { usePending, type WorkKind } from '../../ui/pending.ts';
import { createOwner, loadAndApply } from '../../workers/owner.ts';

/**
 * Returns an error's message. Unless it is an `InputError` (a mistake in the user's input), the error is also reported
 * as a bug.
 */
export const errorMessageOf = (error: unknown): string => {
  if (!(error instanceof InputError)) reportError(error);
  return error instanceof Error ? error.message : String(error);
};

interface Outcome<Value> {
  readonly value?: Value;
  readonly error?: string;
}

const NO_OUTCOME: Outcome<never> = {};
const WORKING: Outcome<string> = { value: 'Working…' };

interface AsyncResult<Value> extends Outcome<Value> {
  /**
   * The most recent value, which may belong to an earlier input. Render it inside `Stale` to keep the layout and the
   * focus while the new value loads.
   */
  readonly latest: Value | undefined;
  /** True while the current `load` function has produced neither a value nor an error. */
  readonly isStale: boolean;
}

/**
 * Calls the async function `load`, which must be memoized, and calls it again whenever it changes. `value` and `error`
 * always come from the current `load`, never from an earlier one.
 */
export const useAsync = <Value>(
  load: (signal: AbortSignal) => Promise<Value>,
  kind: WorkKind = 'pending',
): AsyncResult<Value> => {
  const [{ source, ...outcome }, setOutcome] = useState<
    Outcome<Value> & { readonly source?: typeof load }
  >({});
  useEffect(() => {
    const owner = createOwner();
    void loadAndApply(
      owner.begin(),
      load,
      (value) => setOutcome({ value, source: load }),
      (error) => setOutcome({ error: errorMessageOf(error), source: load }),
    );
    return owner.abort;
  }, [load]);
  const isStale = source !== load;
  usePending(isStale, kind);
  return { ...(!isStale && outcome), latest: outcome.value, isStale };
};

/**
 * Starts an asynchronous command in two steps. `load` does the waiting, and must not change any state. `apply` then
 * makes the change synchronously, and may return a status message to show.
 */
type Command = <Value>(
  load: (signal: AbortSignal) => Value | Promise<Value>,
  apply: ((value: Value) => string) | ((value: Value) => void),
) => void;

/** The state of the last command that a group of controls started. */
export interface AsyncActionState {
  readonly status: string;
  readonly error: string | undefined;
  /** Starts a command. Starting another command or unmounting aborts it, in which case its `apply` is never called. */
  readonly run: Command;
  /**
   * Like `run`, for a command that replaces the page or its run. It is also aborted if the user opens any other link or
   * file first.
   */
  readonly open: Command;
  /** Aborts the command, for instance because its input was edited. */
  readonly cancel: () => void;
}

/**
 * Runs a component's slow or fallible commands, one at a time, and tracks the latest command's status and error. The
 * returned functions are stable across renders.
 */
export const useAsyncAction = (): AsyncActionState => {
  const [outcome, setOutcome] = useState<Outcome<string>>(NO_OUTCOME);
  const { value = '', error } = outcome;
  usePending(outcome === WORKING);
  const [{ abort, ...commands }] = useState(() => {
    const owner = createOwner();
    const run: Command = (load, apply) => {
      setOutcome(WORKING);
      void loadAndApply(
        owner.begin(),
        load,
        (loaded) => {
          const status = apply(loaded);
          setOutcome(typeof status === 'string' ? { value: status } : {});
        },
        (failure) => setOutcome({ error: errorMessageOf(failure) }),
      );
    };
    const cancel = (): void => {
      owner.abort();
      setOutcome(NO_OUTCOME);
    };
    const open: Command = (load, apply) =>
      run((signal) => {
        beginPageNavigation().addEventListener('abort', () => signal.aborted || cancel());
        return load(signal);
      }, apply);
    return { abort: owner.abort, run, open, cancel };
  });
  useEffect(() => abort, [abort]);
  return { status: value, error, ...commands };
};

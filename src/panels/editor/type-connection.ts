import { LIMITS } from '../../sandbox/limits.ts';
import { connectWorker } from '../../workers/connection.ts';
import type { CodePosition, ImportableModules, TypeCheckerWorkerApi } from './type-checker.ts';

/** The note for an editor whose type checker is unavailable. */
export const TYPE_CHECKER_UNAVAILABLE_NOTE =
  'The type checker could not load, so there is no completion, and a misspelt name is not reported. Your code still runs.';

const startWorker = (imports: ImportableModules) => {
  const worker = new Worker(new URL('./type-worker.ts', import.meta.url), {
    type: 'module',
    name: imports,
  });
  const connection = connectWorker<TypeCheckerWorkerApi>(worker, () => worker.terminate());
  worker.addEventListener('error', () => connection.fail(new Error('The type checker failed.')));
  return connection;
};

/**
 * Connects to the type checker, whose worker starts at the first request. If the worker fails, each request calls
 * `onUnavailable` and returns an empty result.
 */
export const connectTypeChecker = (imports: ImportableModules, onUnavailable: () => void) => {
  let worker: ReturnType<typeof startWorker> | null = null;
  const started = (): ReturnType<typeof startWorker> => {
    worker ??= startWorker(imports);
    return worker;
  };
  const unavailable = (): null => {
    onUnavailable();
    return null;
  };
  return {
    isStarted: (): boolean => worker !== null,
    stop: (): void => worker?.stop(),
    async findErrors(source: string) {
      if (source.length > LIMITS.sourceCharacters) return [];
      return (await started().call('findErrors', source).catch(unavailable)) ?? [];
    },
    complete: async (cursor: CodePosition) =>
      (await started().call('complete', cursor).catch(unavailable)) ?? [],
    describe: (cursor: CodePosition) => started().call('describe', cursor).catch(unavailable),
  };
};

/** The page's side of a type checker. */
export type TypeCheckerConnection = ReturnType<typeof connectTypeChecker>;

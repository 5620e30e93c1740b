import type {
  ActionMomentRuler,
  MomentRulerWorkerApi,
  MovableAction,
} from '../../narration/moments.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Queue } from '../../workers/queue.ts';

/** The rulers of one scenario. An action's ruler lists the times to which it can be moved, with the result of each. */
export interface MomentRulerCache {
  /**
   * Returns an action's ruler, which is computed only once. With the priority `requested`, it goes ahead of the queue's
   * other work.
   */
  readonly load: (
    action: MovableAction,
    priority: 'requested' | 'idle',
  ) => Promise<ActionMomentRuler>;
  /** Stops the work. Promises that are still open never settle. */
  readonly cancel: () => void;
}

interface Entry {
  readonly ruler: Promise<ActionMomentRuler>;
  /** Raises the work's priority to `requested`, unless it has already begun. */
  readonly hurry: () => void;
  readonly cancel: () => void;
}

/** Creates a cache of a scenario's rulers, which are computed in the queue's worker. */
export const createMomentRulerCache = (queue: Queue, scenario: Scenario): MomentRulerCache => {
  const entries = new Map<number, Entry>();
  const createEntry = (actionIndex: number): Entry => {
    let attempt = new AbortController();
    let hasBegun = false;
    let settle: (result: Promise<ActionMomentRuler>) => void;
    const ruler = new Promise<ActionMomentRuler>((resolve) => {
      settle = resolve;
    });
    const enqueue = (priority: 'requested' | 'idle'): void => {
      attempt.abort();
      attempt = new AbortController();
      const result = queue.add<MomentRulerWorkerApi, ActionMomentRuler>(
        priority,
        attempt.signal,
        (worker) => {
          hasBegun = true;
          return worker.call('fillRuler', { scenario, actionIndex });
        },
      );
      // After a failure, the next request tries again.
      void result.catch(() => entries.delete(actionIndex)).then(() => settle(result));
    };
    enqueue('idle');
    return { ruler, hurry: () => hasBegun || enqueue('requested'), cancel: () => attempt.abort() };
  };
  return {
    load({ index }, priority) {
      const entry = entries.get(index) ?? createEntry(index);
      entries.set(index, entry);
      if (priority === 'requested') entry.hurry();
      return entry.ruler;
    },
    cancel() {
      for (const entry of entries.values()) entry.cancel();
    },
  };
};

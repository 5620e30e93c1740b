import { useCallback, useEffect, useRef } from 'react';
import type { FlpApi } from '../../../../course/lessons/flp/position.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import type { PoolWorker } from '../../../../workers/pool.ts';
import { startWebWorker } from '../../../../workers/web-workers.ts';
import { useAsync } from '../../../common/use-async.ts';

interface Choices {
  readonly schedule: readonly string[];
  readonly showsMarks: boolean;
}

/** Kept outside the widget, so that the game survives a visit to the stage. */
const useChoices = createGlobalStore<Choices>(() => ({ schedule: [], showsMarks: true }));

/** Holds the student's schedule and has a worker analyse it. */
export const useGame = () => {
  const { schedule, showsMarks } = useChoices();
  const worker = useRef<PoolWorker<FlpApi>>(null);
  useEffect(
    () => () => {
      worker.current?.stop();
      worker.current = null;
    },
    [],
  );
  const {
    latest: position,
    isStale,
    error,
  } = useAsync(
    useCallback(async () => {
      worker.current ??= startWebWorker<FlpApi>();
      return worker.current.call('analyseSchedule', schedule);
    }, [schedule]),
  );
  const isSearching = isStale;
  return {
    position,
    error,
    isSearching,
    showsMarks,
    canUndo: schedule.length > 0,
    showMarks: (shows: boolean): void => useChoices.setState({ showsMarks: shows }),
    deliver: (id: string): void => {
      // During a search the board is out of date, and the message may already have arrived.
      if (!isSearching) useChoices.setState({ schedule: [...schedule, id] });
    },
    undo: (): void => useChoices.setState({ schedule: schedule.slice(0, -1) }),
    restart: (): void => useChoices.setState({ schedule: [] }),
  };
};

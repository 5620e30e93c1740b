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

/** The game's state. It is stored outside the widget, so that it survives opening a run in the simulator. */
const useChoices = createGlobalStore<Choices>(() => ({ schedule: [], showsMarks: true }));

/** Keeps the student's schedule (the order of message deliveries) in the FLP game, and has a worker analyse it. */
export const useFlpGame = () => {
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
      // Ignores a click while the worker is analysing, because the board is out of date and that message may already
      // have been delivered.
      if (!isSearching) useChoices.setState({ schedule: [...schedule, id] });
    },
    undo: (): void => useChoices.setState({ schedule: schedule.slice(0, -1) }),
    restart: (): void => useChoices.setState({ schedule: [] }),
  };
};

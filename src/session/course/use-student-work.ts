import { useMemo, useSyncExternalStore } from 'react';
import { subscribeToWork } from './watch-work.ts';

/** Reads plain data from the student's work, and renders again when this tab or another changes it. */
export const useStudentWork = <Value extends object | null>(read: () => Value): Value => {
  const json = useSyncExternalStore(subscribeToWork, () => JSON.stringify(read()));
  return useMemo(() => JSON.parse(json), [json]);
};

import type { EventRecord } from '../../sim/run/record.ts';

export type LifelineStatus = 'up' | 'paused' | 'down' | 'removed';

/** Returns the status of an event's node after the event. */
export const nodeStatusAfterEvent = (
  record: EventRecord,
  before: LifelineStatus,
): LifelineStatus => {
  if (record.kind !== 'intervention') return before;
  switch (record.entry.intervention.kind) {
    case 'kill':
      return 'down';
    case 'pause':
      return 'paused';
    case 'resume':
      return 'up';
    case 'removeNode':
      return 'removed';
    default:
      return before;
  }
};

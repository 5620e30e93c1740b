import type { EventRecord } from '../../sim/run/record.ts';
import { CONSTANT_SPEED_THRESHOLD } from '../playback/pace.ts';
import type { SessionState } from '../state.ts';

/**
 * The time between two updates of the panels during Play (`playing`) and during a drag (`scrubbing`). `keyEvent` is the
 * longest delay before a key event is shown, and `max` the longest interval of all.
 */
const INTERVAL_MILLIS = { playing: 90, scrubbing: 200, keyEvent: 200, max: 600 } as const;
/** Panels have a row per node, so in a large cluster they update less often to keep the stage smooth. */
const MILLIS_PER_NODE = 3;
/** On a slow device, the interval between updates is at least this many times the duration of an update's render. */
const INTERVALS_PER_RENDER = 4;
/**
 * The most events in one frame, and the most servers, for which key events trigger an early update. Beyond these, key
 * events are too frequent to show each in time.
 */
const MAX_FOLLOWED = { events: 32, servers: 9 } as const;

/**
 * When the panels show a change: `intervalMillis` after their last update. If `canWait` is true, they render at low
 * priority during Play.
 */
export interface PanelUpdateTiming {
  readonly intervalMillis: number;
  readonly canWait: boolean;
}

const isResult = ({ effects }: EventRecord): boolean =>
  effects.some((each) => each.kind === 'complete' || (each.kind === 'note' && each.outcome));

/**
 * Returns when the panels should show a frame of Play or of a drag that began at the event `fromEvent`. Returns null
 * for any other change, which they show at once.
 */
export const choosePanelUpdateTiming = (
  { pendingSeek, playCaption, run, speed, tree }: SessionState,
  before: SessionState,
  fromEvent: number,
  mode: SessionState['mode'],
  renderMillis: number,
): PanelUpdateTiming | null => {
  if (mode === 'paused' || run === null || run !== before.run || tree !== before.tree) return null;
  if (pendingSeek !== null)
    return mode === 'scrubbing' ? { intervalMillis: INTERVAL_MILLIS.max, canWait: false } : null;
  const { nodes } = run.scenario;
  const wanted = [
    INTERVAL_MILLIS[mode],
    MILLIS_PER_NODE * nodes,
    INTERVALS_PER_RENDER * renderMillis,
  ];
  const intervalMillis = Math.min(Math.max(...wanted), INTERVAL_MILLIS.max);
  const count = run.eventCount - fromEvent;
  if (
    mode === 'scrubbing' ||
    count < 0 ||
    count > MAX_FOLLOWED.events ||
    nodes > MAX_FOLLOWED.servers
  )
    return { intervalMillis, canWait: true };
  const passed = [...run.records.between(fromEvent, run.eventCount)];
  // Update at once for a result. A changed caption counts too, because an ending is a result that no single event
  // reports.
  if (
    speed < CONSTANT_SPEED_THRESHOLD &&
    (playCaption !== before.playCaption || passed.some(isResult))
  )
    return { intervalMillis: 0, canWait: false };
  return passed.some(({ index }) => run.events.matters(index))
    ? { intervalMillis: Math.min(intervalMillis, INTERVAL_MILLIS.keyEvent), canWait: false }
    : { intervalMillis, canWait: true };
};

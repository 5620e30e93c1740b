import { isFreePlay } from '../../../protocols/free-play.ts';
import type { Run } from '../../../sim/run/run.ts';

/**
 * The limits at which a message diagram is cut off. Arrows have their own limit, because one round in a large cluster
 * can have thousands.
 */
export interface DiagramSizeLimits {
  readonly columns: number;
  readonly arrows: number;
  readonly events: number;
}

/** The default limits of a message diagram. */
export const DEFAULT_DIAGRAM_SIZE_LIMITS: DiagramSizeLimits = {
  columns: 48,
  arrows: 600,
  events: 10_000,
};

/** Lists the events of the actions up to the moment shown. In free play, an action at time 0 is part of the setup. */
export const listActionEvents = ({ eventCount, interventions, scenario }: Run): readonly number[] =>
  interventions
    .filter(({ atMicros, index }) => index < eventCount && (atMicros > 0 || !isFreePlay(scenario)))
    .map(({ index }) => index);

/** Returns where the diagram of a whole run begins: at its first action, unless a story explains earlier steps. */
export const findFirstDiagramEvent = (run: Run): number => {
  const { captions = [], freePlay, story } = run.scenario;
  const [action = run.firstEventCount] = listActionEvents(run);
  const actionMicros = run.events.atMicrosOf(action) ?? 0;
  const earlier = captions.find(({ atMicros }) => atMicros > 0 && atMicros < actionMicros);
  if (earlier === undefined) return action;
  // A story that was recorded in free play is not about how its cluster started, so begin at its first caption instead
  // of at the run's first event.
  return freePlay && story === undefined
    ? run.events.countUntil(earlier.atMicros - 1)
    : run.firstEventCount;
};

/** Returns the last action or key event up to the moment shown. */
export const findLastKeyEvent = (run: Run): number => {
  const action = listActionEvents(run).at(-1) ?? 0;
  let index = run.eventCount - 1;
  while (index > action && !run.events.matters(index)) index--;
  return index;
};

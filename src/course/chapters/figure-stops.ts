import { narratedOutcomesOf } from '../../narration/index.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import { CourseError } from '../course.ts';
import type { FigurePart } from './chapter.ts';
import type { FigureRun } from './embeds.ts';

/** A scenario without captions is narrated for this long. */
const NARRATED_MICROS = seconds(5);

/** Returns a figure's stops: its story's captions without their questions, or else the run's outcomes. */
export const figureStops = (
  { played, protocol }: FigureRun,
  { stops: [first, last] }: Pick<FigurePart, 'stops'>,
): readonly Caption[] => {
  let { captions = [] } = played;
  if (captions.length === 0) {
    const run = Run.start(protocol, played);
    run.advanceTo(NARRATED_MICROS);
    // Released chapters number the stops without the arrivals.
    captions = narratedOutcomesOf(run).filter(({ arrival, isRoutine }) => !isRoutine && !arrival);
  }
  const all = stopsOf(captions).map(({ atMicros, points, text }) => ({ atMicros, points, text }));
  if (
    first < 1 ||
    first > Math.min(last, all.length) ||
    (Number.isFinite(last) && last > all.length)
  )
    throw new CourseError(`This story has stops 1 to ${all.length}.`);
  return all.slice(first - 1, last);
};

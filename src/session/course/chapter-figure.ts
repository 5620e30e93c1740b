import type { FigurePart } from '../../course/chapters/chapter.ts';
import type { FigureRun } from '../../course/chapters/embeds.ts';
import { CourseError } from '../../course/course.ts';
import { outcomesOf } from '../../narration/index.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import type { SideView } from '../state.ts';
import { createSession, type Session } from '../store.ts';

/** A scenario without captions is narrated for this long. */
const NARRATED_MICROS = seconds(5);

/** Returns a figure's stops: its story's captions without their questions, or else the run's outcomes. */
export const figureStops = (
  { played, protocol }: FigureRun,
  { stops: [first, last] }: FigurePart,
): readonly Caption[] => {
  let { captions = [] } = played;
  if (captions.length === 0) {
    const run = Run.start(protocol, played);
    run.advanceTo(NARRATED_MICROS);
    // Released chapters number the stops without the arrivals.
    captions = outcomesOf(run).filter(({ arrival, isRoutine }) => !isRoutine && !arrival);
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

/** Creates the session that plays a figure, at one of its stops and with one tab of its diagram open. */
export const createFigureSession = (
  { played, protocol }: FigureRun,
  stops: readonly Caption[],
  stop: number,
  tab: SideView,
): Session => {
  const view = createSession();
  view.open(protocol, { ...played, captions: stops }, stops.at(stop)?.atMicros, {
    remember: false,
    isEdit: true,
  });
  view.chooseSideView(tab);
  return view;
};

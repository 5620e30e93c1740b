import type { FigureLayout } from '../../../figures/layout.ts';
import { runToCompletion } from '../../../narration/index.ts';
import { isStory } from '../../../session/story/story-state.ts';
import type { Run } from '../../../sim/run/run.ts';
import { buildDiagramIncrementally, buildRunDiagram } from './build.ts';
import { describeRunDiagram } from './describe.ts';
import type { DiagramSizeLimits } from './extent.ts';
import { buildDiagramOfLatestActions } from './latest.ts';
import { isLegibleOnSlide, layoutRunDiagram } from './layout.ts';
import type { RunDiagram } from './model.ts';
import { readRunPositionFacts } from './moment.ts';

/** A run's message diagram, ready to show or save. It is plain data. */
export interface RunDiagramDrawing {
  readonly layout: FigureLayout;
  /** The diagram as text, one line for each column. */
  readonly description: readonly string[];
  /** True if the diagram reaches the moment shown, and its text is at least 9 points when it fills a 16:9 slide. */
  readonly fitsSlide: boolean;
}

/** The larger limits for a story's diagram, which is drawn to its end even if it does not fit on one slide. */
const STORY_LIMITS: DiagramSizeLimits = { columns: 400, arrows: 3_000, events: 30_000 };

const draw = (run: Run, diagram: RunDiagram): RunDiagramDrawing | null => {
  if (diagram.columns.length === 0) return null;
  const layout = layoutRunDiagram(diagram);
  return {
    layout,
    description: describeRunDiagram(diagram),
    fitsSlide: diagram.endEvent >= run.eventCount && isLegibleOnSlide(layout),
  };
};

/** Draws a run from its beginning to its current moment. Returns null if there is nothing to draw. */
export const drawRunDiagram = (run: Run): RunDiagramDrawing | null =>
  draw(run, buildRunDiagram(run));

/**
 * Like `drawRunDiagram`, for an exported picture. A story gets larger limits, and any other run that is too long is
 * drawn from its latest actions instead of from its beginning.
 */
export const drawRunDiagramForExport = (run: Run): RunDiagramDrawing | null => {
  const moment = readRunPositionFacts(run);
  const build = isStory(run.scenario)
    ? buildDiagramIncrementally(moment, moment.startEvent, STORY_LIMITS)
    : buildDiagramOfLatestActions(moment);
  return draw(run, runToCompletion(build));
};

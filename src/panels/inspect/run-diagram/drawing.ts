import type { FigureLayout } from '../../../figures/layout.ts';
import type { Run } from '../../../sim/run/run.ts';
import { buildRunDiagram } from './build.ts';
import { describeRunDiagram } from './describe.ts';
import { isLegible, layoutRunDiagram } from './layout.ts';

/** A run's message diagram, ready to show or save. It is plain data. */
export interface RunDrawing {
  readonly layout: FigureLayout;
  /** The diagram as text, one line for each column. */
  readonly description: readonly string[];
  /** Whether it shows the whole run, with text of at least 9 points when it fills a 16:9 slide. */
  readonly fitsSlide: boolean;
}

/** Draws a run from its first action to its current moment. Returns null if there is nothing to draw. */
export const drawRun = (run: Run): RunDrawing | null => {
  const diagram = buildRunDiagram(run);
  if (diagram.columns.length === 0) return null;
  const layout = layoutRunDiagram(diagram);
  return {
    layout,
    description: describeRunDiagram(diagram),
    fitsSlide: diagram.endEvent >= run.eventCount && isLegible(layout),
  };
};

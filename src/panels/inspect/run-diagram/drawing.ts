import type { FigureLayout } from '../../../figures/layout.ts';
import type { Run } from '../../../sim/run/run.ts';
import { runDiagram } from './build.ts';
import { layoutRunDiagram } from './layout.ts';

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
  const diagram = runDiagram(run);
  if (diagram.columns.length === 0) return null;
  const layout = layoutRunDiagram(diagram);
  return {
    layout,
    description: diagram.columns.map(({ heading }) => heading.map(({ text }) => text).join(', ')),
    fitsSlide: diagram.columns.length < 48 && layout.width <= 1_235 && layout.height <= 640,
  };
};

import { useCallback } from 'react';
import { wholeHistoryOf } from '../../../session/history/run-history.ts';
import { LOGICAL_CLOCK_KINDS } from '../../../session/page/layout.ts';
import { useSession } from '../../../session/store.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useAsync } from '../../common/use-async.ts';
import { useAnnotations } from '../../inspect/diagram/annotations/use-annotations.ts';
import { diagramPictureOf } from '../../inspect/diagram/export/capture-picture.ts';
import { renderDiagramSvg } from '../../inspect/diagram/export/diagram-svg.ts';
import { pictureLanes } from '../../inspect/diagram/export/picture.ts';
import { windowAround } from '../../inspect/diagram/time-scale.ts';
import { ProblemMessage } from '../course/CoursePageFrame.tsx';
import styles from './Handout.module.css';

/** The width of the plot area. With the lanes' names and the margins, the image is then as wide as the page. */
const PLOT_PIXELS = 612;

/**
 * Calls `draw` with the light theme active. An image's colours are fixed when it is drawn, and it is printed on white
 * paper.
 */
const inLightTheme = <Value,>(draw: () => Value): Value => {
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset['theme'] = 'light';
  try {
    return draw();
  } finally {
    if (theme === undefined) delete dataset['theme'];
    else dataset['theme'] = theme;
  }
};

interface StaticSpaceTimeDiagramProps {
  readonly run: Run;
  readonly times: readonly [fromMicros: Micros, toMicros: Micros];
}

/** The space-time diagram of a part of a run, as Export draws it. */
export const StaticSpaceTimeDiagram = ({ run, times }: StaticSpaceTimeDiagramProps) => {
  const clock = useSession(({ linkedDrawers }) =>
    LOGICAL_CLOCK_KINDS.find((kind) => linkedDrawers?.includes(kind)),
  );
  const { nodeIds } = run.world;
  const annotations = useAnnotations(run, nodeIds, clock ?? null);
  const { value: history, error } = useAsync(
    useCallback((signal) => wholeHistoryOf(run, signal), [run]),
  );
  if (history === undefined) return <ProblemMessage text={error} />;
  const area = { window: windowAround(times), width: PLOT_PIXELS, lanes: pictureLanes(nodeIds) };
  const { height, svg, width } = inLightTheme(() =>
    renderDiagramSvg({
      ...diagramPictureOf(run, history, area, annotations),
      title: 'Space-time diagram',
    }),
  );
  return (
    <img
      className={styles['diagram']}
      src={`data:image/svg+xml,${encodeURIComponent(svg)}`}
      alt="The space-time diagram of this run"
      {...{ height, width }}
    />
  );
};

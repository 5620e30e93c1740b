import { useMemo } from 'react';
import { PRESENTED_SCALE } from '../../../figures/fit.ts';
import { Sections } from '../../../figures/Sections.tsx';
import type { SubjectHandlers } from '../../../figures/ShapeView.tsx';
import {
  describeClientWait,
  listWaitStepsAsText,
  type RequestWaitBreakdown,
} from '../../../narration/waits.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';
import { cssColour } from '../../../ui/epoch.ts';
import { UNTRANSLATED } from '../../../ui/translation/untranslated.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { useContentSize } from '../../common/use-content-size.ts';
import { layoutWaitDiagram, waitDiagramHeightsOf } from './layout-wait.ts';
import styles from './Wait.module.css';
import type { WaitAxis } from './wait-axis.ts';

/** The diagram's natural width in pixels. In a wider space, the whole diagram is scaled up. */
const BASE_WIDTH = { usual: 560, presented: 240 } as const;

interface RequestWaitDiagramProps {
  readonly wait: RequestWaitBreakdown;
  readonly axis: WaitAxis;
  /** The CSS colour of the critical path. */
  readonly colour?: string;
  /** True to show the list of steps instead of the drawing. Otherwise the list is visible only to screen readers. */
  readonly isText?: boolean;
  /**
   * The largest scale factor, for diagrams that share a time axis. Such diagrams divide the available height in
   * proportion to their lanes, so they all shrink by the same factor.
   */
  readonly zoom?: number;
  readonly handlers?: SubjectHandlers;
}

/**
 * Draws the messages that one request waited for, on a time axis. Diagrams with the same axis and width can be compared
 * by eye.
 */
export const RequestWaitDiagram = ({
  axis,
  colour = cssColour('accent'),
  isText = false,
  wait,
  zoom,
  ...pointing
}: RequestWaitDiagramProps) => {
  const [size, observe] = useContentSize();
  const baseWidth = usePageLayout(
    ({ isPresenting }) => BASE_WIDTH[isPresenting ? 'presented' : 'usual'],
  );
  const { least, most } = waitDiagramHeightsOf(wait);
  const widest = zoom ?? clamp((size?.width ?? 0) / baseWidth, 1, PRESENTED_SCALE);
  const scale = clamp((size?.height ?? 0) / least, 1, widest);
  const layout = useMemo(
    () =>
      size &&
      size.width > 0 &&
      layoutWaitDiagram(
        wait,
        axis,
        { width: size.width / scale, height: size.height / scale },
        colour,
      ),
    [wait, axis, size, scale, colour],
  );
  const regions = wait.nodes.flatMap(({ id, region }) => (region ? `${id} in ${region}` : []));
  return (
    <>
      {!isText && (
        <div
          ref={observe}
          className={styles['diagram']}
          style={
            zoom && zoom > 1
              ? { flex: `${least} 0 0px`, minHeight: least, maxHeight: most * zoom }
              : { height: most * widest, minHeight: least }
          }
        >
          {layout && (
            <svg
              {...UNTRANSLATED}
              role="img"
              aria-label={describeClientWait(wait).title}
              width={layout.width * scale}
              height={layout.height * scale}
              viewBox={`0 0 ${layout.width} ${layout.height}`}
            >
              <Sections layout={layout} {...pointing} />
            </svg>
          )}
        </div>
      )}
      <ol className={isText ? styles['steps'] : 'unseen'} aria-label="Steps of the wait">
        {[...listWaitStepsAsText(wait).entries()].map(([index, step]) => (
          <li key={index}>
            <SentenceWithValues text={step} />
          </li>
        ))}
      </ol>
      {regions.length > 0 && (
        <p className={isText ? undefined : 'unseen'}>
          <SentenceWithValues text={`Regions: ${regions.join(', ')}.`} />
        </p>
      )}
    </>
  );
};

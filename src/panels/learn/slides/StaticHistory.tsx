import { useMemo } from 'react';
import type { HistoryFigure } from '../../../course/lecture/figures/history-figure.ts';
import { Sections } from '../../../figures/Sections.tsx';
import type { FigureSize } from '../../../figures/shapes.ts';
import { historyPicture } from '../../analyse/recorded/pictures/history-picture.ts';
import { useContentSize } from '../../common/use-content-size.ts';
import styles from './Still.module.css';

/** The magnifications to try, largest first. At 1.3, the smallest text is 18 px. */
const SCALES = [2, 1.75, 1.5, 1.4, 1.3, 1.2, 1.1, 1, 0.9, 0.8] as const;
/**
 * The narrowest layout of a history, in pixels. In a narrower one, the bars would be too short to show which overlap.
 */
const MIN_LAYOUT_WIDTH = 360;

const fitHistory = ({ read, verdict }: HistoryFigure, { height, width }: FigureSize) => {
  const { layOut } = historyPicture('', read, verdict);
  const layOutAt = (scale: number) =>
    layOut({ width: Math.max(MIN_LAYOUT_WIDTH, width / scale), height: height / scale });
  const scale = SCALES.find((each) => {
    const layout = layOutAt(each);
    return layout.width * each <= width + 1 && layout.height * each <= height;
  });
  return layOutAt(scale ?? Math.min(...SCALES));
};

/** A history's intervals, below its verdict if that is shown. */
export const StaticHistory = ({ figure }: { readonly figure: HistoryFigure }) => {
  const [size, observe] = useContentSize();
  const layout = useMemo(() => size && fitHistory(figure, size), [figure, size]);
  const kind = figure.verdict?.kind;
  return (
    <div className={styles['history']}>
      <b data-verdict={kind}>
        {kind && (kind === 'holds' ? '✓ Linearizable' : '✗ Not linearizable')}
      </b>
      <div ref={observe}>
        {layout && (
          <svg
            aria-hidden="true"
            viewBox={`0 0 ${layout.width} ${layout.height}`}
            preserveAspectRatio="xMidYMin"
          >
            <Sections layout={layout} />
          </svg>
        )}
      </div>
    </div>
  );
};

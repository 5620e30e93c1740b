import { memo } from 'react';
import { nodeColour } from '../../../ui/epoch.ts';
import type { HighlightMark } from './highlight-marks.ts';
import styles from './SelectionHighlights.module.css';

interface HighlightMarksProps {
  readonly marks: readonly HighlightMark[];
  readonly height: number;
}

/** Draws highlighted events and the causal edges between them. */
export const HighlightMarks = memo(({ marks, height }: HighlightMarksProps) => (
  <g className={styles['lit']}>
    {marks.map(({ event, way, hue }) =>
      way === null ? null : <line key={event} {...way} style={{ stroke: nodeColour(hue) }} />,
    )}
    {marks.map(({ event, x, y, hue }) =>
      y === null ? (
        <line key={event} className={styles['moment']} x1={x} x2={x} y1={0} y2={height} />
      ) : (
        <circle key={event} cx={x} cy={y} r="4" style={{ fill: nodeColour(hue) }} />
      ),
    )}
  </g>
));

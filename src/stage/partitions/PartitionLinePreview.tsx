import { linkKey, type ServerLink } from '../../narration/cluster.ts';
import { firstIntersection, type Point, pathThrough } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { borderPoint } from '../links/lanes.ts';
import styles from '../Stage.module.css';

interface PartitionLinePreviewProps {
  readonly line: readonly Point[];
  readonly links: readonly ServerLink[];
  readonly layout: StageLayout;
}

/**
 * If the drag would cut more links than this, none is drawn, because they would hide what they cross. The coloured
 * zones already show the partition.
 */
const MAX_SHOWN = 80;

/** Draws the line that the user is dragging to make a partition, and the links that it will cut. */
export const PartitionLinePreview = ({ line, links, layout }: PartitionLinePreviewProps) => (
  <g>
    {(links.length > MAX_SHOWN ? [] : links).map(([from, to]) => {
      const origin = layout.points.get(from);
      const target = layout.points.get(to);
      if (origin === undefined || target === undefined) return null;
      const at = firstIntersection(origin, target, line);
      const start = borderPoint(layout, from, target);
      const end = borderPoint(layout, to, origin);
      return (
        <g key={linkKey(from, to)}>
          <line className={styles['slicedLine']} x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
          {at !== null && (
            <path
              className={styles['sliced']}
              transform={`translate(${at.x} ${at.y})`}
              d="M-4.5-4.5L4.5 4.5M4.5-4.5L-4.5 4.5"
            />
          )}
        </g>
      );
    })}
    <path className={styles['slice']} d={pathThrough(line)} />
  </g>
);

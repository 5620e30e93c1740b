import type { PaintedCanvasRange } from '../painter.ts';
import styles from './Annotations.module.css';
import { annotationMarks, type DiagramAnnotations } from './marks.ts';

/** Draws cuts and timestamps over the lifelines. */
export const AnnotationLayer = ({
  annotations,
  sheet,
}: {
  readonly annotations: DiagramAnnotations;
  readonly sheet: PaintedCanvasRange;
}) => (
  <svg
    className={styles['layer']}
    width={sheet.width}
    height={sheet.lanes.height}
    aria-hidden="true"
    data-annotations
  >
    {annotationMarks(annotations, sheet).map(({ tag: Tag, attributes, text }, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: marks have no state or identity
      <Tag key={index} {...attributes}>
        {text}
      </Tag>
    ))}
  </svg>
);

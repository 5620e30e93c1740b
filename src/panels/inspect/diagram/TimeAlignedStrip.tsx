import { type ReactNode, type RefObject, useLayoutEffect, useRef } from 'react';
import type { DiagramAnchor, DiagramController } from './diagram-view.ts';
import type { PaintedCanvasRange } from './painter.ts';
import styles from './TimeAlignedStrip.module.css';

/** Keeps an element aligned with the diagram as it scrolls. */
export const useDiagramAnchor = (
  view: RefObject<DiagramController | null>,
  element: RefObject<HTMLElement | null>,
  ride: DiagramAnchor,
): void => {
  useLayoutEffect(() => {
    if (element.current === null) return;
    return view.current?.carry(element.current, ride);
  }, [view, element, ride]);
};

interface TimeAlignedStripProps {
  readonly label: string;
  /** Content for the column of node names. */
  readonly names: ReactNode;
  readonly height: number;
  readonly sheet: PaintedCanvasRange;
  readonly view: RefObject<DiagramController | null>;
  /** Content that does not scroll. */
  readonly above?: ReactNode;
  /** Content that scrolls with the sheet. */
  readonly children: ReactNode;
}

/** A strip below the diagram that shares its time axis, scrolling and extent. */
export const TimeAlignedStrip = ({
  label,
  names,
  height,
  sheet,
  view,
  above,
  children,
}: TimeAlignedStripProps) => {
  const slides = useRef<HTMLDivElement>(null);
  const now = useRef<HTMLDivElement>(null);
  const shade = useRef<HTMLDivElement>(null);
  useDiagramAnchor(view, slides, 'sheet');
  useDiagramAnchor(view, now, 'now');
  useDiagramAnchor(view, shade, 'shade');
  return (
    <section className={styles['strip']} aria-label={label} style={{ height }}>
      <div className={styles['names']}>{names}</div>
      <div className={styles['plot']}>
        <div ref={slides} className={styles['sheet']} style={{ width: sheet.width }}>
          {children}
        </div>
        <div ref={shade} className={styles['shade']} />
        <div ref={now} className={styles['now']} />
        {above}
      </div>
    </section>
  );
};

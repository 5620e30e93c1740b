import { useEffect, useRef, useState } from 'react';
import type { TrialDot } from './chart-data.ts';
import { type ChartSpec, drawSweepChart } from './draw.ts';
import styles from './SweepChart.module.css';

interface DrawingProps extends ChartSpec {
  /** The chart's accessible name. */
  readonly name: string;
  readonly onOpen: (dot: TrialDot) => void;
}

/** Tracks an element's width in pixels; 0 until it is measured. */
const useWidth = (element: { readonly current: HTMLElement | null }): number => {
  const [width, setWidth] = useState(0);
  useEffect(() => {
    if (element.current === null) return;
    const observer = new ResizeObserver(([entry]) =>
      setWidth(Math.floor(entry?.contentRect.width ?? 0)),
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return width;
};

/** A sweep's chart. Clicking near a dot opens its run. */
export const SweepChart = ({
  form,
  isLogarithmic,
  measure,
  name,
  onOpen,
  result,
}: DrawingProps) => {
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame);
  const open = useRef(onOpen);
  open.current = onOpen;
  useEffect(() => {
    if (width === 0) return;
    const picture = drawSweepChart({ form, isLogarithmic, measure, result }, width);
    // The frame has the accessible name, and the table below has the same data.
    picture.setAttribute('aria-hidden', 'true');
    /**
     * The dot that a click opens. It is remembered, because on a touch screen the pointer leaves the chart before the
     * click fires.
     */
    let near: TrialDot | null = null;
    picture.addEventListener('input', () => {
      near = picture.value ?? (picture.matches(':hover') ? null : near);
      picture.style.cursor = picture.value == null ? '' : 'pointer';
    });
    picture.addEventListener('click', () => {
      if (near !== null) open.current(near);
    });
    frame.current?.replaceChildren(picture);
  }, [form, isLogarithmic, measure, result, width]);
  return <div ref={frame} className={styles['drawing']} role="img" aria-label={name} />;
};

import { useEffect, useRef } from 'react';
import { OperationBar, OperationChart } from '../../../figures/operations/OperationChart.tsx';
import styles from './RecordedHistory.module.css';
import { initialScrollPosition, type RecordedChart } from './recorded-bars.ts';

const LANE_PIXELS = 28;
/**
 * Returns the width in pixels of one position on the time axis. A short history gets wide bars with room for labels. In
 * a long one, only their overlap shows.
 */
const stepPixels = (length: number): number => Math.min(140, Math.max(64, 1_200 / length));

/** A history's bars, with a lane per client, initially scrolled to the violation. */
export const HistoryChart = ({ chart }: { readonly chart: RecordedChart }) => {
  const { bars, clients, length } = chart;
  const step = stepPixels(length);
  const scroller = useRef<HTMLElement>(null);
  useEffect(() => {
    const view = scroller.current;
    view?.scrollTo({ left: initialScrollPosition(bars, view.clientWidth / step) * step });
  }, [bars, step]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached by keys
    <section ref={scroller} className={styles['chart']} aria-label="Operations" tabIndex={0}>
      <OperationChart
        className={styles['lanes']}
        laneCount={clients.length}
        band={[0.05, 0.95]}
        style={{ width: length * step, height: clients.length * LANE_PIXELS }}
      >
        <ul>
          {bars.map(({ client, from, id, outcome, text, to, violates }) => (
            <OperationBar
              key={id}
              lane={clients.indexOf(client)}
              from={from / length}
              to={to / length}
              outcome={outcome}
              violates={violates}
              text={`${client} ${text}`}
              title={`${client} ${text}`}
            />
          ))}
        </ul>
      </OperationChart>
    </section>
  );
};

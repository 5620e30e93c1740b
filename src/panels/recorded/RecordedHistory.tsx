import { useEffect, useMemo, useRef } from 'react';
import { count } from '../../check/describe.ts';
import { requireEvidence } from '../../check/evidence.ts';
import { countOutcomes, formatOutcomes } from '../../check/metrics/outcome-counts.ts';
import type { Verdict } from '../../check/verdict.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import looks from '../clients/ClientsStrip.module.css';
import styles from './RecordedHistory.module.css';
import { initialScrollPosition, type RecordedChart, recordedChart } from './recorded-bars.ts';
import { type OpenedHistory, useRecorded } from './recorded-store.ts';

const verdictText = (verdict: Verdict): string => {
  switch (verdict.kind) {
    case 'holds':
      return 'Linearizable.';
    case 'violated':
      return `Not linearizable: ${verdict.sentence}.${verdict.restsOnEmptyStart ? ' This assumes that the object starts empty.' : ''}`;
    case 'undecided':
      return `Not decided after ${count(verdict.steps, 'step')} of search.`;
    case 'doesNotApply':
      return `Linearizability ${verdict.unjudged ? 'is unjudged' : 'does not apply'}: ${verdict.reason}.`;
  }
};

const LANE_PIXELS = 28;
/** With few operations there is room for labels; with many, only their overlap shows. */
const stepPixels = (length: number): number => Math.min(140, Math.max(64, 1_200 / length));

/** The bars, with a lane per client, initially scrolled to the violation. */
const Chart = ({ chart }: { readonly chart: RecordedChart }) => {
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
      <ul
        className={styles['lanes']}
        style={{ width: length * step, height: clients.length * LANE_PIXELS }}
      >
        {bars.map(({ client, from, id, outcome, text, to, violates }) => (
          <li
            key={id}
            className={`${looks['bar']} ${looks[outcome]} ${violates ? looks['violates'] : ''}`}
            style={{
              left: from * step,
              width: (to - from) * step - 2,
              top: clients.indexOf(client) * LANE_PIXELS,
              height: LANE_PIXELS - 4,
            }}
            title={`${client} ${text}`}
          >
            <span className={styles['text']}>
              {client} {text}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
};

const History = ({ history, name, notRead, verdict }: OpenedHistory) => {
  const chart = useMemo(
    () => recordedChart(history, verdict.kind === 'violated' ? verdict.operations : []),
    [history, verdict],
  );
  const { clients, left } = chart;
  const [before, after] = left;
  const outcomes = countOutcomes(history);
  return (
    <Dialog roomy title={name} onClose={() => useRecorded.setState({ opened: null })}>
      <p
        className={verdict.kind === 'violated' ? styles['broken'] : styles['verdict']}
        role="status"
      >
        {verdictText(requireEvidence('linearizable', verdict, history))}
      </p>
      <p className={styles['about']}>
        {count(history.length, 'operation')} by {count(clients.length, 'client')}:{' '}
        {formatOutcomes(outcomes)}.
        {before + after > 0 && ` ${before} earlier and ${after} later operations are not drawn.`}
        {notRead.map(({ lines, reason }) => ` ${count(lines.length, 'line')} not read: ${reason}.`)}
      </p>
      <Chart chart={chart} />
    </Dialog>
  );
};

/**
 * A dialog that shows a recorded history's verdict and its operations as bars, without a cluster.
 */
const RecordedHistory = () => {
  const opened = useRecorded((state) => state.opened);
  return opened === null ? null : <History {...opened} />;
};

export default RecordedHistory;

import { type RefObject, useMemo } from 'react';
import { bisectLast } from '../../../session/history/lifelines.ts';
import { indexEventsWithinFrame } from '../../../session/history/recent-history.ts';
import { replicaHistoryOf } from '../../../session/verdicts/replicas-of.ts';
import type { Run } from '../../../sim/run/run.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import type { DiagramController } from '../diagram/diagram-view.ts';
import type { PaintedCanvasRange } from '../diagram/painter.ts';
import { TimeAlignedStrip } from '../diagram/TimeAlignedStrip.tsx';
import { microsToX } from '../diagram/time-scale.ts';
import styles from './DivergenceStrip.module.css';
import { divergenceColumns, divergenceText } from './steps.ts';

interface DivergenceStripProps {
  readonly run: Run;
  readonly sheet: PaintedCanvasRange;
  readonly view: RefObject<DiagramController | null>;
}

const HEIGHT = 22;
const FLOOR = 3;

/** Charts the number of distinct replica states over time. */
export const DivergenceStrip = ({ run, sheet, view }: DivergenceStripProps) => {
  const history = replicaHistoryOf(run);
  // Reading during render is safe, because it only caches the run's records.
  indexEventsWithinFrame(run);
  const { divergences } = history;
  const now = divergences[bisectLast(divergences, ({ fromEvent }) => fromEvent < run.eventCount)];
  const text = divergenceText(now ?? { states: 0, live: 0 });
  const { window, width } = sheet;
  const end = Math.min(run.knownUntilMicros, window.startMicros + window.spanMicros);
  const { eventCount: known, version } = history;
  const steps = useMemo(() => {
    // The history grows in place, so these values signal that it has changed.
    void [known, version];
    const toX = (micros: number) => microsToX(window, width, micros);
    return divergenceColumns(divergences, toX, width, toX(end));
  }, [divergences, known, version, window, width, end]);
  // Show nothing if the protocol has no whole replicas to compare. In Dynamo, for example, each server stores different
  // keys.
  if (divergences.every(({ states }) => states === 0)) return null;
  const most = steps.reduce((largest, { states }) => Math.max(largest, states), 3);
  const heightOf = (states: number) =>
    states <= 1 ? 2 : FLOOR + ((states - 1) / (most - 1)) * (HEIGHT - FLOOR - 4);
  const path = ({ fromX, toX: until, states }: (typeof steps)[number]) =>
    `M${fromX} ${HEIGHT - 2}v${-heightOf(states).toFixed(1)}h${until - fromX}V${HEIGHT - 2}z`;
  return (
    <TimeAlignedStrip
      label="Divergence"
      height={HEIGHT}
      sheet={sheet}
      view={view}
      names={
        <span
          className={(now?.states ?? 1) > 1 ? styles['diverged'] : styles['agreed']}
          {...tipAttributes({ tip: `How many different states the live servers hold. ${text}` })}
        >
          {now?.states ?? 0}
          <span className={styles['word']}>{now?.states === 1 ? ' state' : ' states'}</span>
        </span>
      }
    >
      <svg className={styles['chart']} role="img" aria-label={text}>
        <path
          className={styles['one']}
          d={steps
            .filter(({ states }) => states <= 1)
            .map(path)
            .join('')}
        />
        <path
          className={styles['several']}
          d={steps
            .filter(({ states }) => states > 1)
            .map(path)
            .join('')}
        />
      </svg>
    </TimeAlignedStrip>
  );
};

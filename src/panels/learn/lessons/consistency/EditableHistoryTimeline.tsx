import { type RefObject, useId, useRef } from 'react';
import type { ConsistencyFinding } from '../../../../course/lessons/consistency/findings.ts';
import { type Bar, CLIENTS, TICKS } from '../../../../course/lessons/consistency/timeline.ts';
import { OperationBar, OperationChart } from '../../../../figures/operations/OperationChart.tsx';
import styles from './EditableHistoryTimeline.module.css';
import { useHistoryEditor } from './editor-store.ts';
import { useBarGestures } from './use-bar-gestures.ts';

/** The top and bottom of a bar, as fractions of its lane. */
const TOP = 0.3;
const BOTTOM = 0.85;
const EDGE_NAMES = {
  session: 'program order',
  'reads-from': 'reads from',
  'real-time': 'finishes before',
} as const;

const xOf = (ticks: number): string => `${(100 * ticks) / TICKS}%`;
const yOf = (lanes: number): string => `${(100 * lanes) / CLIENTS.length}%`;

const line = (fromTick: number, fromLane: number, toTick: number, toLane: number) => ({
  x1: xOf(fromTick),
  y1: yOf(fromLane),
  x2: xOf(toTick),
  y2: yOf(toLane),
});

/**
 * Returns the line of an arrow between two operations. Within one lane it runs above or below the bars, because they
 * may touch and leave no room between them.
 */
const arrowBetween = (from: Bar, to: Bar, isReadsFrom: boolean) => {
  const level = isReadsFrom ? BOTTOM + 0.1 : TOP - 0.1;
  const sides = from.lane < to.lane ? ([BOTTOM, TOP] as const) : ([TOP, BOTTOM] as const);
  const [leaves, enters] = from.lane === to.lane ? [level, level] : sides;
  return line(from.end - 0.7, from.lane + leaves, to.start + 0.7, to.lane + enters);
};

const Lines = ({ finding: { edges, order } }: { readonly finding: ConsistencyFinding }) => {
  const head = useId();
  const bars = useHistoryEditor((state) => state.bars);
  return (
    <svg className={styles['lines']} aria-hidden="true">
      <marker id={head} refX="5" refY="2.5" markerWidth="5" markerHeight="5" orient="auto">
        <path d="M0 0 5 2.5 0 5z" />
      </marker>
      {edges.map(({ before, after, because }) => {
        const [from, to] = [before, after].map((id) => bars.find((bar) => bar.id === id));
        return (
          from &&
          to && (
            <line
              key={`${before} ${because} ${after}`}
              data-edge={because}
              markerEnd={`url(#${head})`}
              {...arrowBetween(from, to, because === 'reads-from')}
            />
          )
        );
      })}
      {order.map(({ bar, time }, index) => {
        const next = order[index + 1];
        return (
          next && (
            <line key={bar.id} {...line(time, bar.lane + TOP, next.time, next.bar.lane + TOP)} />
          )
        );
      })}
    </svg>
  );
};

interface EditableBarProps {
  readonly bar: Bar;
  readonly conflicts: boolean;
  readonly track: RefObject<HTMLElement | null>;
}

const EditableBar = ({ bar, conflicts, track }: EditableBarProps) => {
  const { id, lane, kind, key, value, start, end } = bar;
  const isSelected = useHistoryEditor(({ selectedId }) => selectedId === id);
  return (
    <OperationBar
      className={styles['bar']}
      lane={lane}
      from={start / TICKS}
      to={end / TICKS}
      outcome="ok"
      violates={conflicts}
      aria-label={`${CLIENTS[lane]} ${kind} ${key}=${value} from time ${start} to ${end}${conflicts ? ', in conflict' : ''}`}
      aria-current={isSelected}
      data-kind={kind}
      {...useBarGestures(bar, track)}
    >
      <span data-grip="start" />
      <span>
        {kind}{' '}
        <b>
          {key}={value}
        </b>
      </span>
      <span data-grip="end" />
    </OperationBar>
  );
};

/** The editable operations, with a model's valid order or conflict drawn over them. */
export const EditableHistoryTimeline = ({ finding }: { readonly finding: ConsistencyFinding }) => {
  const track = useRef<HTMLDivElement>(null);
  const bars = useHistoryEditor((state) => state.bars);
  const badges = [
    ...finding.order.map((point, index) => ({ ...point, text: index + 1 })),
    ...bars
      .filter(({ id }) => finding.conflict.includes(id))
      .map((bar) => ({ bar, time: (bar.start + bar.end) / 2, text: '✗' })),
  ];
  return (
    <div className={styles['timeline']} data-holds={finding.holds}>
      <OperationChart
        ref={track}
        className={styles['track']}
        laneCount={CLIENTS.length}
        band={[TOP, BOTTOM]}
        role="group"
        tabIndex={-1}
        aria-label="Timeline"
      >
        {CLIENTS.map((client, lane) => (
          <b
            key={client}
            className={styles['lane']}
            style={{ top: yOf(lane + (TOP + BOTTOM) / 2) }}
          >
            {client}
          </b>
        ))}
        <Lines finding={finding} />
        {bars.map((bar) => (
          <EditableBar
            key={bar.id}
            bar={bar}
            track={track}
            conflicts={finding.conflict.includes(bar.id)}
          />
        ))}
        {badges.map(({ bar, time, text }) => (
          <b
            key={bar.id}
            className={styles['badge']}
            style={{ left: xOf(time), top: yOf(bar.lane + TOP) }}
            aria-hidden="true"
          >
            {text}
          </b>
        ))}
      </OperationChart>
      <p className={styles['legend']}>
        {[...new Set(finding.edges.map(({ because }) => because))].map((edge) => (
          <span key={edge} data-edge={edge}>
            {EDGE_NAMES[edge]}
          </span>
        ))}
        <span>time →</span>
      </p>
    </div>
  );
};

import { useCallback, useId, useState } from 'react';
import { happenedBefore } from '../../../../check/run/logical-clocks.ts';
import {
  type DiagramEvent,
  LIFELINES,
  runTwoWrites,
} from '../../../../course/lessons/logical-time/stamped-run.ts';
import type { LogicalClockKind } from '../../../../session/page/layout.ts';
import { Stale } from '../../../../ui/Stale.tsx';
import { Status } from '../../../../ui/Status.tsx';
import { useAsync } from '../../../common/use-async.ts';
import {
  describeCausalOrder,
  formatTimestamp,
} from '../../../inspect/diagram/annotations/timestamp-text.ts';
import { LabelledSlider } from '../Controls.tsx';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './ClockDiagram.module.css';

const areConcurrent = (a: DiagramEvent, b: DiagramEvent): boolean =>
  a !== b && !happenedBefore(a, b) && !happenedBefore(b, a);

/** Selects or deselects an event. Selecting a third event clears the first two and starts a new pair. */
const togglePick = (names: readonly string[], name: string): readonly string[] => {
  if (names.includes(name)) return names.filter((each) => each !== name);
  return names.length === 2 ? [name] : [...names, name];
};

/** Lifelines and messages, behind a grid with one row for the headings and one for each event. */
const Lines = ({ events }: { readonly events: readonly DiagramEvent[] }) => {
  const arrowhead = useId();
  const x = (column: number): string => `${((column + 0.5) / LIFELINES.length) * 100}%`;
  const y = (row: number): string => `${((row + 1.5) / (events.length + 1)) * 100}%`;
  return (
    <svg aria-hidden="true">
      <marker id={arrowhead} markerWidth={7} markerHeight={6} refX={3.5} refY={3} orient="auto">
        <path d="M0 0L7 3L0 6z" />
      </marker>
      {LIFELINES.map((id, column) => (
        <line
          key={id}
          className={styles['lifeline']}
          x1={x(column)}
          x2={x(column)}
          y1={y(-0.6)}
          y2="100%"
        />
      ))}
      {events.map(({ name, node, sendIndex }, row) => {
        const send = events.find(({ index }) => index === sendIndex);
        if (send === undefined) return null;
        const [from, to, sendRow] = [
          LIFELINES.indexOf(send.node),
          LIFELINES.indexOf(node),
          events.indexOf(send),
        ];
        const start = { x1: x(from), y1: y(sendRow) };
        return (
          <g key={name}>
            <line {...start} x2={x(to)} y2={y(row)} />
            <line
              {...start}
              x2={x((from + to) / 2)}
              y2={y((sendRow + row) / 2)}
              markerEnd={`url(#${arrowhead})`}
            />
          </g>
        );
      })}
    </svg>
  );
};

const ClockDiagram = ({ clock }: { readonly clock: LogicalClockKind }) => {
  const [writeMillis, setWriteMillis] = useState(50);
  const [names, setNames] = useState<readonly string[]>([]);
  const { latest, isStale, error } = useAsync(
    useCallback(() => runTwoWrites(writeMillis, clock), [writeMillis, clock]),
  );
  if (!latest) return error && <p role="alert">{error}</p>;
  const { events, story } = latest;
  const picked = names.flatMap((name) => events.filter((event) => event.name === name));
  return (
    <>
      <LabelledSlider
        label="Start of c2’s write"
        minimum={10}
        maximum={210}
        step={40}
        value={writeMillis}
        valueText={`${writeMillis} ms`}
        onChange={setWriteMillis}
      />
      <Stale when={isStale}>
        <div className={styles['diagram']}>
          <Lines events={events} />
          {LIFELINES.map((id) => (
            <b key={id}>{id}</b>
          ))}
          {events.map((event, row) => (
            <button
              key={event.name}
              type="button"
              className={styles['event']}
              style={{ gridRow: row + 2, gridColumn: LIFELINES.indexOf(event.node) + 1 }}
              aria-pressed={picked.includes(event)}
              data-pick={['A', 'B'][picked.indexOf(event)]}
              data-concurrent={picked[0] !== undefined && areConcurrent(picked[0], event)}
              onClick={() => setNames(togglePick(names, event.name))}
            >
              <b>{formatTimestamp(event, clock, LIFELINES)}</b>
              <small>
                <span className="unseen">{event.node}</span> {event.action}
              </small>
            </button>
          ))}
        </div>
        <Status>
          <b>{describeCausalOrder(picked, clock, LIFELINES)}</b>
        </Status>
        <div>
          <WatchStoryButton
            story={story}
            label={`Watch with ${clock === 'lamport' ? 'Lamport' : clock} timestamps`}
          />
        </div>
      </Stale>
    </>
  );
};

/** A small run in which the student compares Lamport timestamps. */
export const LamportClocksWidget = () => <ClockDiagram clock="lamport" />;

/** A small run in which the student compares vector timestamps. */
export const VectorClocksWidget = () => <ClockDiagram clock="vector" />;

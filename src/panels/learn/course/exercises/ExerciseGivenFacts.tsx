// biome-ignore-all lint/suspicious/noArrayIndexKey: an exercise never changes, and its cells repeat
import { useId } from 'react';
import type {
  Exercise,
  ExerciseTable,
  Timeline,
  TimelinePoint,
} from '../../../../course/exercises/exercise.ts';
import { epochColour } from '../../../../ui/epoch.ts';
import { StaticFigure } from '../../../inspect/figure/StaticFigure.tsx';
import frame from '../Frame.module.css';
import styles from './Exercise.module.css';

const Table = ({ caption, hasTerms, rows: [head = [], ...body] }: ExerciseTable) => (
  <table className={styles[hasTerms ? 'logs' : 'table']}>
    <caption className={frame['note']}>{caption}</caption>
    <thead>
      <tr>
        {head.map((text) => (
          <th key={text} scope="col">
            {text}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {body.map(([name, ...cells], row) => (
        <tr key={row}>
          <th scope="row">{name}</th>
          {cells.map((text, column) => (
            <td
              key={column}
              style={
                hasTerms && text !== '' ? { background: epochColour(Number(text)) } : undefined
              }
            >
              {text}
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

const WIDTH = 360;
const LEFT = 34;
const LANE_HEIGHT = 72;

const TimelinePicture = ({ arrows, lanes, marks }: Timeline) => {
  const arrowhead = useId();
  const times = marks.flatMap(({ time, endTime = time }) => [time, endTime]);
  const [start, end] = [Math.min(...times), Math.max(...times)];
  const x = (time: number): number => LEFT + ((WIDTH - LEFT - 14) * (time - start)) / (end - start);
  const y = ({ lane }: Pick<TimelinePoint, 'lane'>): number =>
    (lanes.indexOf(lane) + 0.5) * LANE_HEIGHT;
  return (
    <svg
      className={styles['timeline']}
      role="img"
      aria-label="The table below as a timeline"
      viewBox={`0 0 ${WIDTH} ${lanes.length * LANE_HEIGHT}`}
    >
      <marker
        id={arrowhead}
        viewBox="0 0 6 6"
        refX={13}
        refY={3}
        markerWidth={6}
        markerHeight={6}
        orient="auto"
      >
        <path d="M0 0 6 3 0 6Z" />
      </marker>
      {lanes.map((lane) => (
        <g key={lane} transform={`translate(0 ${y({ lane })})`}>
          <text x={9}>{lane}</text>
          <line x1={22} x2={WIDTH} />
        </g>
      ))}
      {arrows.map(({ from, to }, index) => (
        <line
          key={index}
          x1={x(from.time)}
          y1={y(from)}
          x2={x(to.time)}
          y2={y(to)}
          markerEnd={`url(#${arrowhead})`}
        />
      ))}
      {marks.map(({ endTime, label, lane, time }, index) => (
        <g key={index} transform={`translate(0 ${y({ lane })})`}>
          {endTime === undefined ? (
            <circle cx={x(time)} r={10} />
          ) : (
            <rect x={x(time)} y={-15} width={x(endTime) - x(time)} height={30} rx={4} />
          )}
          <text x={x((time + (endTime ?? time)) / 2)}>{label}</text>
        </g>
      ))}
    </svg>
  );
};

/** The given data of an exercise: its prompt, and any timeline, figure and tables. */
export const ExerciseGivenFacts = ({ figure, prompt, tables, timeline }: Exercise) => (
  <div className={`${frame['card']} ${styles['given']}`}>
    <p>{prompt}</p>
    {timeline && <TimelinePicture {...timeline} />}
    {figure && <StaticFigure figure={figure} />}
    {tables.map((table) =>
      timeline || figure ? (
        <details key={table.caption}>
          <summary className={frame['note']}>Show as a table</summary>
          <Table {...table} />
        </details>
      ) : (
        <Table key={table.caption} {...table} />
      ),
    )}
  </div>
);

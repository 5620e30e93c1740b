import { useMemo } from 'react';
import { type SessionState, useSession } from '../../session/store.ts';
import { useIsQuestionOpen } from '../../session/story/use-is-question-open.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Box, ORIGIN, type Point, pathThrough, type Segment } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { pointAtDistanceAndAngle } from '../quorums/outline.ts';
import { stageViewModelOf } from '../use-stage.ts';
import styles from './ClocksAndLocks.module.css';
import { type ClockOrLockBox, placeClocksAndLocks } from './place-instruments.ts';
import {
  type ClockOrLockReading,
  type ClockReading,
  type LockReading,
  readClocksAndLocks,
} from './readings.ts';

const LABEL_HEIGHT = 18;
const LABEL_GAP = 4;
/** The side of the square in which the lock's icons are drawn. */
const ICON_SIZE = 32;
const HOURS = Array.from({ length: 12 }, (_, hour) => hour * 30);

const onDial = (radius: number, degrees: number): Point =>
  pointAtDistanceAndAngle(ORIGIN, radius, ((degrees - 90) * Math.PI) / 180);

type ClockFaceProps = Pick<ClockReading, 'handDegrees' | 'wedgeDegrees'> & {
  readonly radius: number;
};

/** A clock, centred on the origin. The hand is its offset from true time, and the wedge its uncertainty. */
export const ClockFace = ({ handDegrees, radius, wedgeDegrees }: ClockFaceProps) => {
  const { x, y } = onDial(radius, wedgeDegrees);
  return (
    <g className={styles['dial']}>
      <circle r={radius} />
      <path
        className={styles['ticks']}
        d={HOURS.map((at) =>
          pathThrough([onDial(radius * (at === 0 ? 0.68 : 0.85), at), onDial(radius, at)]),
        ).join('')}
      />
      <g transform={`rotate(${handDegrees})`}>
        {wedgeDegrees > 0 && (
          <path
            className={styles['wedge']}
            d={`M0 0L${-x} ${y}A${radius} ${radius} 0 ${Number(wedgeDegrees > 90)} 1 ${x} ${y}Z`}
          />
        )}
        <path className={styles['hand']} d={`M0 0V${-0.8 * radius}`} />
      </g>
    </g>
  );
};

/** A padlock, or an hourglass for a server that waits for it, centred on the origin. */
export const LockIcon = ({
  size,
  state,
}: Pick<LockReading, 'state'> & { readonly size: number }) => (
  <g className={styles['lock']} data-lock={state} transform={`scale(${size / ICON_SIZE})`}>
    <rect x={-ICON_SIZE / 2} y={-ICON_SIZE / 2} width={ICON_SIZE} height={ICON_SIZE} rx={9} />
    <path
      d={
        state === 'waiting'
          ? 'M-7-9H7M-7 9H7M-5-9V-5L5 5V9M5-9V-5L-5 5V9'
          : 'M-7-1H7V9H-7ZM-4-1V-5a4 4 0 0 1 8 0V-1'
      }
    />
  </g>
);

const readingsOf = (state: SessionState): readonly ClockOrLockReading[] => {
  const view = stageViewModelOf(state);
  return state.run && view ? readClocksAndLocks(state.run.world, view) : [];
};

/** Returns the box of each server's clock or lock. */
export const useClockAndLockBoxes = (
  layout: StageLayout,
  texts: readonly Box[],
  links: readonly Segment[],
): ReadonlyMap<NodeId, ClockOrLockBox> => {
  // Serialise only the IDs and kinds, so that a moving hand does not trigger a new placement.
  const wanted = useSession((state) => JSON.stringify(readingsOf(state), ['id', 'kind']));
  return useMemo(
    () => placeClocksAndLocks(JSON.parse(wanted), layout, texts, links),
    [wanted, layout, texts, links],
  );
};

/** Draws the servers' clocks and locks. During a question, which may ask for an offset, clocks have no labels. */
export const ClocksAndLocks = ({
  boxes,
}: {
  readonly boxes: ReadonlyMap<NodeId, ClockOrLockBox>;
}) => {
  const readings: readonly ClockOrLockReading[] = JSON.parse(
    useSession((state) => JSON.stringify(readingsOf(state))),
  );
  const isAsking = useIsQuestionOpen();
  return readings.map((reading) => {
    const box = boxes.get(reading.id);
    if (box === undefined) return null;
    const [width, height] = [box.right - box.left, box.bottom - box.top];
    const radius = (box.label === 'below' ? height - LABEL_HEIGHT : height) / 2;
    const side = { left: -1, below: 0, right: 1 }[box.label ?? 'below'];
    const x = box.left + width / 2 - side * (width / 2 - radius);
    return (
      <g
        key={reading.id}
        transform={`translate(${x} ${box.top + radius})`}
        data-instrument={reading.id}
        data-tip={isAsking ? undefined : reading.text}
      >
        {reading.kind === 'lock' ? (
          <LockIcon state={reading.state} size={height} />
        ) : (
          <ClockFace {...reading} radius={radius} />
        )}
        {reading.kind === 'clock' && box.label && !isAsking && (
          <text
            className={styles['label']}
            data-side={box.label}
            x={side * (radius + LABEL_GAP)}
            y={side === 0 ? radius + LABEL_HEIGHT - 3 : 5}
          >
            {reading.label}
          </text>
        )}
      </g>
    );
  });
};

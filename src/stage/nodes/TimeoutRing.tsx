import { useEffect, useRef } from 'react';
import { useContextSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { stageViewModelOf, useDrawEachFrame } from '../use-stage.ts';
import { timeoutRingPath } from './glyph-geometry.ts';
import styles from './NodeGlyph.module.css';
import { EMPTY_RING_PATH_LENGTH, TimeoutRingPainter } from './ring-painter.ts';

/** With more rings than this, each frame updates one contiguous third of them. */
const MAX_RINGS_AT_ONCE = 30;
/** With more servers than this, no ring is animated on the compositor. */
const MAX_TURNING_RINGS = 12;

/** The clipping windows of the ring's two halves overlap this much, so that no seam shows. */
const SEAM = 0.5;
const STROKE_ROOM = 3;

const isItsTurn = (id: NodeId, servers: number, frame: number, isSkipped: boolean): boolean =>
  servers <= MAX_RINGS_AT_ONCE
    ? !isSkipped
    : Math.floor((3 * Number(id.slice(1))) / (servers + 1)) % 3 === frame % 3;

const Half = ({ radius, half }: Readonly<Record<'radius' | 'half', number>>) => {
  const reach = radius + STROKE_ROOM;
  const box = { x: half * -reach, y: -reach, width: reach + half * SEAM, height: 2 * reach };
  return (
    <svg {...box} viewBox={Object.values(box).join(' ')} aria-hidden="true">
      <path d={`M0-${radius}A${radius} ${radius} 0 0 ${1 - half} 0 ${radius}`} />
    </svg>
  );
};

/** The ring around a disc, which shows the remaining timeout. */
export const TimeoutRing = ({ id, radius }: { readonly id: NodeId; readonly radius: number }) => {
  const session = useContextSession();
  const arc = useRef<SVGPathElement>(null);
  const halves = useRef<SVGGElement>(null);
  const painter = useRef<TimeoutRingPainter>(null);
  useDrawEachFrame((micros, frame) => {
    if (arc.current === null || halves.current === null) return;
    painter.current ??= new TimeoutRingPainter(arc.current, halves.current);
    const ring = painter.current;
    const view = stageViewModelOf(session.store.getState());
    const servers = view?.members.servers.length ?? 0;
    const timer = view?.ringTimers.get(id);
    if (
      timer &&
      servers <= MAX_TURNING_RINGS &&
      ring.turn(timer, micros, session.playback.bearing())
    )
      return;
    if (ring.isTurning || frame === null || isItsTurn(id, servers, frame, session.skipsDetail()))
      ring.draw(timer, micros, radius);
  });
  useEffect(() => () => painter.current?.stop(), []);
  return (
    <g className={styles['ring']} data-tip="Time left until this node’s timeout expires">
      <path ref={arc} d={timeoutRingPath(radius)} strokeDasharray={`1 ${EMPTY_RING_PATH_LENGTH}`} />
      <g ref={halves} display="none">
        <Half radius={radius} half={0} />
        <Half radius={radius} half={1} />
      </g>
    </g>
  );
};

import { useLayoutEffect, useRef } from 'react';
import type { FigurePoint } from '../../../figures/shapes.ts';
import type { StatechartToken } from '../../../narration/index.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { translate } from '../../../ui/svg-translate.ts';
import { pathBetween, stateText } from './chart-graph.ts';
import type { ChartLayout } from './chart-layout.ts';
import { tokenText } from './chart-view.ts';
import styles from './States.module.css';

const MOVE_MILLIS = 700;

/** Returns keyframes that follow a line at a constant speed. */
const keyframesAlong = (points: readonly FigurePoint[]): Keyframe[] => {
  let length = 0;
  const steps = points.map((point, index) => {
    const { x, y } = points[index - 1] ?? point;
    length += Math.hypot(point.x - x, point.y - y);
    return { point, covered: length };
  });
  return steps.map(({ covered, point }) => ({
    transform: translate(point.x, point.y),
    offset: covered / (length || 1),
  }));
};

/**
 * Returns the points of the edges that lead from one state to another, or an empty array if there are none. If the run
 * was rewound, follows the opposite transition backwards.
 */
const curveBetween = (
  { edges }: ChartLayout,
  from: string,
  to: string,
  isRewound: boolean,
): readonly FigurePoint[] =>
  isRewound
    ? pathBetween(edges, to, from)
        .flatMap(({ points }) => points)
        .toReversed()
    : pathBetween(edges, from, to).flatMap(({ points }) => points);

interface ServerTokenMarkProps {
  readonly token: StatechartToken;
  readonly state: string;
  readonly slot: FigurePoint;
  readonly colour: string;
  readonly layout: ChartLayout;
  readonly isAnimated: boolean;
}

/**
 * The token that shows which state a server is in. When the state changes, the token moves along the transition's
 * arrow.
 */
export const ServerTokenMark = ({
  token,
  state,
  slot,
  colour,
  layout,
  isAnimated,
}: ServerTokenMarkProps) => {
  const session = useContextSession();
  const { node, status } = token;
  const isPointedAt = useSession(({ hover, selection }) =>
    [hover, selection].some((each) => each?.kind === 'node' && each.id === node),
  );
  const mark = useRef<SVGGElement>(null);
  const eventCount = session.store.getState().run?.eventCount ?? 0;
  const shown = useRef({ state, slot, layout, eventCount });
  useLayoutEffect(() => {
    const before = shown.current;
    shown.current = { state, slot, layout, eventCount };
    if (before.state === state || before.layout !== layout || !isAnimated) return;
    const curve = curveBetween(layout, before.state, state, eventCount < before.eventCount);
    mark.current?.animate(keyframesAlong([before.slot, ...curve, slot]), {
      duration: MOVE_MILLIS,
      easing: 'ease-in-out',
    });
  });
  const { isNamed, pitch } = layout.slots;
  const radius = pitch * (isNamed ? 0.46 : 0.4);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard selects a server on the stage
    <g
      ref={mark}
      className={styles['token']}
      style={{ color: colour }}
      transform={`translate(${slot.x} ${slot.y})`}
      data-token={node}
      data-in={state}
      data-status={status}
      data-pointed={isPointedAt}
      data-tip={`${tokenText(token)}: ${stateText(state)}`}
      onClick={() => session.select({ kind: 'node', id: node })}
      onPointerEnter={() => session.setHover({ kind: 'node', id: node })}
      onPointerLeave={() => session.setHover(null)}
    >
      <circle r={radius} />
      {isNamed && <text>{node}</text>}
    </g>
  );
};

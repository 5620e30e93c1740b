import type { StatechartToken } from '../../../narration/index.ts';
import { useSession } from '../../../session/store.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { useReducedMotion } from '../../../ui/use-reduced-motion.ts';
import { activeStates, type ChartEdge, edgeText } from './chart-graph.ts';
import {
  CHART_DIMENSIONS,
  type ChartLayout,
  canHoldTokens,
  type PlacedEdge,
  type PlacedState,
  tokenSlotsCorner,
} from './chart-layout.ts';
import { edgesOfLastMove, lastMovedToken, serverTokensInState } from './chart-view.ts';
import { ServerTokenMark } from './ServerTokenMark.tsx';
import styles from './States.module.css';
import { tokenSlotCentre } from './slots.ts';
import { type CssPixelSize, useScrollToChartPoint } from './use-scroll-to-chart-point.ts';

interface StateBoxProps {
  readonly state: PlacedState;
  readonly layout: ChartLayout;
  readonly count: number;
  /** The slot indices of the servers that have a token on this chart. A server has the same slot in every state. */
  readonly slotIndices: readonly number[];
}

const StateBox = ({ state, layout, count, slotIndices }: StateBoxProps) => {
  const { x, y, width, height, type } = state;
  const { slots } = layout;
  const corner = tokenSlotsCorner(state, layout);
  const isInline = layout.isInline && canHoldTokens(state);
  const isCentred =
    state.children.length === 0 && (!canHoldTokens(state) || (slots.isNamed && !isInline));
  const nameY = y + (isInline ? height / 2 : CHART_DIMENSIONS.title / 2 + 1);
  const inset = 2 * CHART_DIMENSIONS.padding;
  return (
    <g
      className={styles['state']}
      data-type={type}
      data-region={state.isRegion}
      data-occupied={count > 0}
      data-tip={state.description}
    >
      <rect x={x} y={y} width={width} height={height} rx={12} />
      {type === 'final' && (
        <rect x={x - 3} y={y - 3} width={width + 6} height={height + 6} rx={15} />
      )}
      {state.isInitial && (
        <path d={`M${x} ${nameY}l-6 -4v8zm-6 0h-2a2.5 2.5 0 1 0 0 0.01`} data-tip="Initial state" />
      )}
      <text
        x={x + (isCentred ? width / 2 : inset)}
        y={nameY}
        fontSize={CHART_DIMENSIONS.nameFont}
        textAnchor={isCentred ? 'middle' : 'start'}
      >
        {state.label}
      </text>
      {canHoldTokens(state) && !slots.isNamed && (
        <text
          x={(isInline ? corner.x : x + width) - inset}
          y={nameY}
          fontSize={CHART_DIMENSIONS.nameFont}
          textAnchor="end"
        >
          {count}
        </text>
      )}
      {canHoldTokens(state) &&
        slots.isNamed &&
        slotIndices.map((index) => {
          const slot = tokenSlotCentre(slots, corner, index);
          return <circle key={index} cx={slot.x} cy={slot.y} r={3} />;
        })}
    </g>
  );
};

interface TransitionProps {
  readonly edge: PlacedEdge;
  readonly isLast: boolean;
  readonly onOpen: (() => void) | undefined;
}

const Transition = ({ edge, isLast, onOpen }: TransitionProps) => {
  const { label, points } = edge;
  const [before, end] = points.slice(-2);
  if (before === undefined || end === undefined) return null;
  const degrees = (Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI;
  const line = points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it is a button whenever it has a handler
    <g
      className={styles['edge']}
      data-last={isLast}
      data-tip={`${edgeText(edge)}.${onOpen ? ' Click to see its line of the algorithm.' : ''}`}
      {...(onOpen
        ? { role: 'button', tabIndex: 0, 'aria-label': edgeText(edge) }
        : { 'aria-hidden': true })}
      onClick={onOpen}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        onOpen?.();
      }}
    >
      <polyline className={styles['target']} points={line} />
      <polyline points={line} />
      <polygon
        points="1,0 -9,-4.5 -9,4.5"
        transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
      />
      {label && <rect x={label.x} y={label.y} width={label.width} height={label.height} rx={4} />}
      {label?.lines.map((text, row) => (
        <text
          key={text}
          x={label.x + label.width / 2}
          y={label.y + (row + 0.5) * CHART_DIMENSIONS.line}
        >
          {/* The space keeps wrapped words apart for assistive technology. */}
          {row === 0 ? text : ` ${text}`}
        </text>
      ))}
    </g>
  );
};

interface StatechartDrawingProps {
  readonly title: string;
  readonly layout: ChartLayout;
  readonly scale: number;
  /** The size of the parent, which scrolls if the chart is larger. */
  readonly space: CssPixelSize;
  readonly servers: readonly NodeId[];
  readonly tokens: readonly StatechartToken[];
  readonly colourOf: (node: NodeId) => string;
  /** Returns the action that shows an edge's line of the algorithm, if it has one. */
  readonly openerOf: (edge: ChartEdge) => (() => void) | undefined;
}

/** A state chart with a token for each server, and the latest transition highlighted. */
export const StatechartDrawing = ({
  title,
  layout,
  scale,
  space,
  servers,
  tokens,
  colourOf,
  openerOf,
}: StatechartDrawingProps) => {
  const isScrubbing = useSession(({ mode }) => mode === 'scrubbing');
  const isAnimated = !useReducedMotion() && !isScrubbing;
  const { edges, height, slots, states, width } = layout;
  const last = edgesOfLastMove(edges, tokens);
  const slotIndices = tokens.map(({ node }) => servers.indexOf(node));
  const marks = tokens.flatMap((token) =>
    states
      .filter(({ id }) => activeStates(token.value).includes(id))
      .map((state, region) => ({
        id: `${token.node} ${region}`,
        token,
        state: state.id,
        slot: tokenSlotCentre(slots, tokenSlotsCorner(state, layout), servers.indexOf(token.node)),
        colour: colourOf(token.node),
      })),
  );
  const selected = useSession(({ selection }) => selection?.kind === 'node' && selection.id);
  const followed = tokens.find(({ node }) => node === selected) ?? lastMovedToken(tokens);
  const svg = useScrollToChartPoint(
    marks.find(({ token }) => token === followed)?.slot,
    scale,
    space,
  );
  return (
    <svg
      ref={svg}
      role="group"
      aria-label={`State chart: ${title}`}
      width={Math.floor(width * scale)}
      height={Math.floor(height * scale)}
      viewBox={`0 0 ${width} ${height}`}
      fontSize={CHART_DIMENSIONS.labelFont}
    >
      <g aria-hidden>
        {states.map((state) => (
          <StateBox
            key={state.id}
            state={state}
            layout={layout}
            count={serverTokensInState(tokens, state.id).length}
            slotIndices={slotIndices}
          />
        ))}
      </g>
      {edges.map((edge) => (
        <Transition
          key={`${edge.from} ${edge.to}`}
          edge={edge}
          isLast={last.includes(edge)}
          onOpen={openerOf(edge)}
        />
      ))}
      <g aria-hidden>
        {marks.map(({ id, ...mark }) => (
          <ServerTokenMark key={id} {...mark} layout={layout} isAnimated={isAnimated} />
        ))}
      </g>
    </svg>
  );
};

import { Graph, layout } from '@dagrejs/dagre';
import type { FigurePoint, FigureSize } from '../../../figures/shapes.ts';
import { textWidth, wrapText } from '../../../figures/text.ts';
import {
  type ChartEdge,
  type ChartGraph,
  type ChartState,
  descendantStatesOf,
  isStateWithin,
} from './chart-graph.ts';
import {
  bendAroundNeighbours,
  borderPointTowards,
  type Rectangle,
  roundCorners,
  routeIntoNestedState,
  SELF_LOOP_REACH,
  selfLoopOnCorner,
  selfLoopOnSide,
} from './edge-routes.ts';
import { arrangeTokenSlots, type TokenSlots } from './slots.ts';

/** Font sizes and spacing, in the chart's units. */
export const CHART_DIMENSIONS = {
  nameFont: 16,
  labelFont: 14,
  line: 15,
  title: 23,
  padding: 5,
  gutter: 14,
  count: 42,
} as const;

/** A state's box. */
export interface PlacedState extends ChartState, Rectangle {
  /** True if this state is one region of a parallel state. */
  readonly isRegion: boolean;
}

/** An edge's curve, and its label if there is room for labels. */
export interface PlacedEdge extends ChartEdge {
  readonly points: readonly FigurePoint[];
  readonly label: (Rectangle & { readonly lines: readonly string[] }) | null;
}

interface Drawing extends FigureSize {
  readonly states: readonly PlacedState[];
  readonly edges: readonly PlacedEdge[];
}

interface Style {
  readonly direction: 'TB' | 'LR';
  /** The layout direction inside compound states, if it differs from `direction`. */
  readonly innerDirection?: 'LR';
  readonly slots: TokenSlots;
  /**
   * True if a state's slots (the positions for the tokens that represent servers) are beside its name instead of below
   * it.
   */
  readonly isInline: boolean;
  /** The width at which labels wrap. Zero leaves them out. */
  readonly labelWidth: number;
}

/** One candidate layout of a state chart: the positioned states and edges, and the style that produced them. */
export type ChartLayout = Drawing & Style;

const nameWidth = ({ label }: ChartState): number =>
  textWidth(label, CHART_DIMENSIONS.nameFont) + 3 * CHART_DIMENSIONS.padding;

/** Returns whether a state has slots for servers' tokens. Only innermost states do. */
export const canHoldTokens = ({ type }: ChartState): boolean =>
  type === 'atomic' || type === 'final';

const leafSize = (
  state: ChartState,
  { root }: ChartGraph,
  { isInline, slots }: Style,
): FigureSize => {
  const { count, padding, title } = CHART_DIMENSIONS;
  if (!canHoldTokens(state)) return { width: nameWidth(state), height: title + padding / 2 };
  const heading =
    Math.max(
      ...(isInline ? descendantStatesOf(root).filter(canHoldTokens) : [state]).map(nameWidth),
    ) + (slots.isNamed ? 0 : count);
  return isInline
    ? { width: heading + slots.width + 2 * padding, height: slots.height + 2 * padding }
    : {
        width: Math.max(heading, slots.width + padding) + padding,
        height: title + slots.height + padding,
      };
};

/** Returns the upper left corner of the area in a state's box that contains its token slots. */
export const tokenSlotsCorner = (
  { x, y, width, height }: Rectangle,
  { isInline, slots }: Style,
): FigurePoint => ({
  x: x + (isInline ? width - slots.width - CHART_DIMENSIONS.padding : (width - slots.width) / 2),
  y: y + height - slots.height - CHART_DIMENSIONS.padding,
});

const translate = (drawing: Drawing, by: FigurePoint): Drawing => {
  const move = <Item extends FigurePoint>(item: Item): Item => ({
    ...item,
    x: item.x + by.x,
    y: item.y + by.y,
  });
  return {
    ...drawing,
    states: drawing.states.map(move),
    edges: drawing.edges.map((edge) => ({
      ...edge,
      points: edge.points.map(move),
      label: edge.label && move(edge.label),
    })),
  };
};

const cornered = <Box extends Rectangle>(centred: Box): Box => ({
  ...centred,
  x: centred.x - centred.width / 2,
  y: centred.y - centred.height / 2,
});

const labelOf = ({ labels: [first = '', ...others] }: ChartEdge, { labelWidth }: Style) => {
  const text = others.length > 1 ? `${first}, etc.` : [first, ...others].join(', or ');
  const widthOf = (line: string): number => textWidth(line, CHART_DIMENSIONS.labelFont);
  const lines =
    labelWidth === 0
      ? []
      : wrapText(
          text,
          CHART_DIMENSIONS.labelFont,
          Math.max(labelWidth, ...text.split(' ').map(widthOf)) + 1,
        );
  return {
    lines,
    width: Math.max(1, ...lines.map(widthOf)),
    height: lines.length * CHART_DIMENSIONS.line + 2,
  };
};

const isLabelledLoop = ({ from, labels, to }: ChartEdge, { labelWidth }: Style): boolean =>
  from === to && labels.length > 0 && labelWidth > 0;

/** Draws a state with its substates, at the origin. */
const drawState = (
  state: ChartState,
  isRegion: boolean,
  graph: ChartGraph,
  style: Style,
): Drawing => {
  const inner = state.children.length === 0 ? null : drawChildren(state, graph, style);
  const size =
    inner === null
      ? leafSize(state, graph, style)
      : {
          width: Math.max(inner.width, nameWidth(state) + CHART_DIMENSIONS.gutter),
          height: inner.height + CHART_DIMENSIONS.title - CHART_DIMENSIONS.padding,
        };
  const box = { ...state, ...size, isRegion, x: 0, y: 0 };
  const { states = [], edges = [] } =
    inner === null
      ? {}
      : translate(inner, { x: (size.width - inner.width) / 2, y: size.height - inner.height });
  const ownEdges = graph.edges.flatMap((edge): readonly PlacedEdge[] => {
    if (edge.from !== state.id && edge.to !== state.id) return [];
    if (isLabelledLoop(edge, style)) return [];
    if (edge.from === edge.to)
      return [{ ...edge, points: roundCorners(selfLoopOnCorner(box)), label: null }];
    const nested = states.find(({ id }) => id === edge.from || id === edge.to);
    if (nested === undefined) return [];
    const border = { x: size.width, y: nested.y + nested.height / 2 };
    const points = [border, borderPointTowards(nested, border)];
    return [{ ...edge, points: edge.to === state.id ? points.reverse() : points, label: null }];
  });
  return { ...size, states: [box, ...states], edges: [...edges, ...ownEdges] };
};

/**
 * Positions a self-transition and its label in the space that Dagre, the graph layout library, has left beside the
 * state.
 */
const placeLoop = (edge: ChartEdge, box: Rectangle, style: Style): PlacedEdge => {
  const label = labelOf(edge, style);
  const gap = SELF_LOOP_REACH + CHART_DIMENSIONS.padding;
  const corner =
    style.direction === 'TB'
      ? { x: box.x + box.width + gap, y: box.y + (box.height - label.height) / 2 }
      : { x: box.x + (box.width - label.width) / 2, y: box.y + box.height + gap };
  return {
    ...edge,
    points: roundCorners(selfLoopOnSide(box, style.direction)),
    label: { ...label, ...corner },
  };
};

/**
 * Lays out the children of one state. Dagre cannot end an edge at a group of nodes, so each child is laid out first and
 * given to Dagre as a box of fixed size.
 */
const drawChildren = (parent: ChartState, graph: ChartGraph, style: Style): Drawing => {
  const { children } = parent;
  const direction = (parent.id !== '' && style.innerDirection) || style.direction;
  const level = new Graph({ multigraph: true });
  level.setGraph({
    rankdir: direction,
    nodesep: 18,
    edgesep: 14,
    ranksep: style.labelWidth === 0 ? 34 : 24,
  });
  const parts = children.map((child) => drawState(child, parent.type === 'parallel', graph, style));
  for (const [index, { width, height }] of parts.entries())
    level.setNode(`${index}`, { width, height });
  const links = graph.edges.flatMap((edge, index) => {
    const [from = -1, to = -1] = [edge.from, edge.to].map((end) =>
      children.findIndex(({ id }) => isStateWithin(end, id)),
    );
    const isOwnLoop = children[from]?.id === edge.from && isLabelledLoop(edge, style);
    if (from < 0 || to < 0 || (from === to && !isOwnLoop)) return [];
    return { edge, from, to, key: { v: `${from}`, w: `${to}`, name: `${index}` } };
  });
  const offsetOf = ({ edge, from }: (typeof links)[number]): number => {
    const { height = 0, states = [], width = 0 } = parts[from] ?? {};
    const source = states.find(({ id }) => id === edge.from);
    if (source === undefined) return 0;
    return direction === 'TB'
      ? source.x + (source.width - width) / 2
      : source.y + (source.height - height) / 2;
  };
  // Add the edges in descending order of their source's offset. Dagre places parallel edges in reverse order, so an
  // edge from a substate then ends up on that substate's side.
  for (const { edge, from, key, to } of links.toSorted((a, b) => offsetOf(b) - offsetOf(a))) {
    const label = labelOf(edge, style);
    const across = direction === 'TB' ? 'width' : 'height';
    const room = label[across] + (from === to ? SELF_LOOP_REACH / 2 : 0);
    level.setEdge(key, { ...label, [across]: room, labelpos: 'c' });
  }
  layout(level);
  const placed = parts.map((part, index) => translate(part, cornered(level.node(`${index}`))));
  const boxes = placed.flatMap(({ states: [box] }) => box ?? []);
  const routed = links.map(({ edge, from, key, to }): PlacedEdge => {
    const box = boxes[from];
    if (from === to && box) return placeLoop(edge, box, { ...style, direction });
    const { points, ...label } = level.edge(key);
    const middle: readonly FigurePoint[] = points.slice(1, -1);
    const bends = [
      ...bendAroundNeighbours(boxes, from, middle[0] ?? label, direction),
      ...middle,
      ...bendAroundNeighbours(boxes, to, middle.at(-1) ?? label, direction).toReversed(),
    ];
    const enter = (id: string, index: number, outside: FigurePoint): readonly FigurePoint[] => {
      const { edges = [], states = [] } = placed[index] ?? {};
      return routeIntoNestedState(
        id,
        states,
        outside,
        edges.flatMap((inner) => inner.label ?? []),
      );
    };
    const route = [
      ...enter(edge.from, from, bends[0] ?? label).toReversed(),
      ...bends,
      ...enter(edge.to, to, bends.at(-1) ?? label),
    ];
    return {
      ...edge,
      points: roundCorners(route),
      label: style.labelWidth === 0 ? null : cornered(label),
    };
  });
  const states = placed.flatMap((part) => part.states);
  // Compute the bounding box here, because Dagre's own size omits edges that pass outside the boxes.
  const extremes = [
    ...[...states, ...routed.flatMap(({ label }) => label ?? [])].flatMap(
      ({ x, y, width, height }) => [
        { x, y },
        { x: x + width, y: y + height },
      ],
    ),
    ...routed.flatMap(({ points }) => points),
  ];
  const [xs, ys] = [extremes.map(({ x }) => x), extremes.map(({ y }) => y)];
  const shift = {
    x: CHART_DIMENSIONS.gutter - Math.min(...xs),
    y: CHART_DIMENSIONS.gutter - Math.min(...ys),
  };
  return translate(
    {
      width: Math.max(...xs) + shift.x + CHART_DIMENSIONS.gutter,
      height: Math.max(...ys) + shift.y + CHART_DIMENSIONS.gutter,
      states,
      edges: [...placed.flatMap((part) => part.edges), ...routed],
    },
    shift,
  );
};

const LABEL_WIDTHS = [150, 100, 64, 0];

/** Returns several candidate layouts of a chart with slots for `servers` tokens, the most readable first. */
export const layoutChart = (graph: ChartGraph, servers: number): readonly ChartLayout[] => {
  const [strip, block] = [arrangeTokenSlots(servers, false), arrangeTokenSlots(servers, true)];
  const shapes = [
    { direction: 'TB', slots: strip, isInline: false },
    { direction: 'TB', slots: strip, isInline: true },
    { direction: 'LR', slots: strip, isInline: false },
    { direction: 'TB', slots: block, isInline: false },
    { direction: 'LR', slots: block, isInline: false },
  ] as const;
  const isNested = graph.root.children.some(({ children }) => children.length > 0);
  const crossed = { direction: 'TB', innerDirection: 'LR', slots: strip, isInline: false } as const;
  return [...shapes, ...(isNested ? [crossed] : [])]
    .flatMap((shape) => LABEL_WIDTHS.map((labelWidth) => ({ ...shape, labelWidth })))
    .map((style) => ({ ...style, ...drawChildren(graph.root, graph, style) }));
};

/**
 * Layouts are ordered by readability. Once one reaches the wanted size, a later layout replaces it only if it can be
 * drawn this many times larger.
 */
const WORTHWHILE = 1.08;
const MAX_ENLARGEMENT = 2;
const MIN_FONT_PIXELS = 12;
/** Edge labels may shrink to this fraction of the wanted font size before they are omitted. */
const MIN_LABEL_SHARE = 0.75;
/**
 * Rather than lose its labels, a chart may scroll, up to this many times the height of its space. Overflow in width is
 * squared, so it counts for more.
 */
const MAX_OVERFLOW = 2;
/**
 * The narrowest space in which a chart scrolls to keep its labels. A narrower space, as on a phone, shows the whole
 * chart instead.
 */
const MIN_SCROLLING_PIXELS = 400;

/**
 * Returns the layout that can be drawn largest in `space`, with its scale. Edge labels are omitted if their font would
 * be well under `fontPixels`, or if much of the chart would be out of view even at `minFontPixels`.
 */
export const fitChart = (
  layouts: readonly ChartLayout[],
  space: FigureSize,
  fontPixels = MIN_FONT_PIXELS,
  scrollsForLabels = true,
  minFontPixels = MIN_FONT_PIXELS,
) => {
  const wanted = fontPixels / CHART_DIMENSIONS.labelFont;
  const largest = (some: readonly ChartLayout[]) =>
    some
      .map((each) => ({
        layout: each,
        scale: Math.min(
          space.width / each.width,
          space.height / each.height,
          wanted * MAX_ENLARGEMENT,
        ),
      }))
      .reduce((best, each) =>
        each.scale > best.scale * (best.scale < wanted ? 1 : WORTHWHILE) ? each : best,
      );
  const labelled = largest(layouts.filter(({ labelWidth }) => labelWidth > 0));
  const least = minFontPixels / CHART_DIMENSIONS.labelFont;
  const plain = largest(layouts);
  const best =
    labelled.scale >= Math.max(least, Math.min(wanted * MIN_LABEL_SHARE, plain.scale / WORTHWHILE))
      ? labelled
      : plain;
  const overflowOf = ({ height, width }: FigureSize): number =>
    Math.max(1, (width * least) / space.width) ** 2 * Math.max(1, (height * least) / space.height);
  // If the chart must scroll even without labels, omitting them gains little, so allow any overflow.
  const maxOverflow = plain.scale < least ? Number.POSITIVE_INFINITY : MAX_OVERFLOW;
  const [scrolling] = layouts
    .filter((each) => each.labelWidth > 0 && overflowOf(each) <= maxOverflow)
    .sort((one, other) => overflowOf(one) - overflowOf(other));
  if (
    best.layout.labelWidth === 0 &&
    (scrollsForLabels || plain.scale < least) &&
    fontPixels === MIN_FONT_PIXELS &&
    space.width >= MIN_SCROLLING_PIXELS &&
    scrolling
  )
    return { layout: scrolling, scale: least };
  return { ...best, scale: Math.max(best.scale, least) };
};

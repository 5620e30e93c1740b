import type { ClusterMembers } from '../../narration/cluster.ts';
import { clamp } from '../../sim/data/arithmetic.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { formatRegion, type Regions } from '../../sim/scenario/regions.ts';
import { MAX_ROW_WIDTH } from '../chips/chip-geometry.ts';
import { textWidth } from '../labels/text-fit.ts';
import { type StageBounds, stageBoundsAtScale } from '../layout/arrange-stage.ts';
import { CARD_SIZES, SMALLEST_CARD_SIZE } from '../layout/client-placement.ts';
import {
  type Box,
  boundsOf,
  boxesOverlap,
  convexHull,
  distance,
  growBox,
  isBoxClearOfPolygon,
  ORIGIN,
  type Point,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { nodeMetrics } from '../layout/node-metrics.ts';
import {
  addCards,
  type ClientCardPlacements,
  type ClientCardTargetPosition,
} from '../layout/place-cards.ts';
import { roleLabelPoint, serverBoxesAt, serverBoxesOf } from '../layout/row-slots.ts';
import { STATUS_HEIGHT } from '../sides/headings.ts';
import { quorumOutlineReach, SIDE_PADDING } from '../sides/slots.ts';
import { type EllipseLayout, fitEllipse, ROW_WIDTH } from './ellipse.ts';
import { groupByRegion, type RegionGroup } from './region-groups.ts';
import {
  BOX_GAP,
  type LeftOrRight,
  REGION_NAME_HEIGHT,
  type RegionContentSizes,
  type RegionHeightBand,
  stackRegionBands,
} from './tiers.ts';

/** A region with its box. */
export interface RegionBox extends RegionGroup {
  readonly box: Box;
  readonly flank: LeftOrRight;
}

/**
 * The layout of a cluster with one box for each region, clockwise from west to east. It does not depend on time or on
 * cut links.
 */
export interface RegionBoxPlan {
  readonly frame: StageBounds;
  readonly layout: StageLayout;
  readonly regions: readonly RegionBox[];
}

const MAX_SERVERS = 7;
const MIN_WIDTH = 640;
const MARGIN = { x: 6, y: 2 };
/** The widest gap between the boxes if there are only two regions. */
const WIDE_GAP = 72;
/**
 * The box at the top extends at least this far to each side of the centre, which leaves room for its name and an added
 * client's card.
 */
const MIN_TOP_REACH = 270;
const NAME = { inset: 12, type: 18 };

/**
 * The costs of a layout's flaws. `row` is per unit by which the rows are narrower than their maximum, and `shortRow`
 * per squared unit below their ample width. `stacked` is for stacked client cards, and `card` multiplies a card size's
 * own cost.
 */
const COSTS = { row: 0.3, shortRow: 0.075, stacked: 15, card: 1.5 };
/** The usual width of a role, and the cost of each unit by which it is nearer to a neighbour's disc than to its own. */
const ROLE = { width: 52, strayCost: 4 };
const DISCS = [
  { metrics: nodeMetrics('full', 32), cost: 0 },
  { metrics: nodeMetrics('compact', 30), cost: 25 },
  { metrics: nodeMetrics('compact', 27), cost: 50 },
  { metrics: nodeMetrics('compact', 24), cost: 95 },
];
/** The fractions of a magnified stage's scale to try. Shrinking costs `cost` times the fraction that is given up. */
const SHRINKING = { shares: [1, 0.9, 0.8], cost: 700 };

/**
 * The combinations of disc and card sizes to try, cheapest first. The smallest card is left out, since it cannot show
 * both a reply and its time.
 */
const CONTENTS: readonly (RegionContentSizes & { readonly cost: number })[] = DISCS.flatMap(
  ({ cost, metrics }) =>
    CARD_SIZES.slice(0, -1).flatMap((card) =>
      [false, true].map((isStacked) => ({
        metrics,
        card,
        isStacked,
        cost: cost + COSTS.card * card.cost + COSTS.stacked * Number(isStacked),
      })),
    ),
).sort((one, other) => one.cost - other.cost);

/**
 * Returns the box for a region's name and a word such as “destroyed”. It is in the outer corner of the region's box,
 * which no link between servers crosses.
 */
export const regionNameBoxOf = ({ box, flank, name }: RegionBox): Box => {
  const width = textWidth(`${formatRegion(name)} destroyed`, NAME.type);
  const left = flank > 0 ? box.right - NAME.inset - width : box.left + NAME.inset;
  return {
    left,
    right: left + width,
    top: box.top + SIDE_PADDING,
    bottom: box.top + REGION_NAME_HEIGHT - 1,
  };
};

/** Returns the convex hull of some nodes' centres. */
export const hullOf = ({ points }: StageLayout, ids: readonly NodeId[]): readonly Point[] =>
  convexHull(ids.flatMap((id) => points.get(id) ?? []));

/** Returns the area for the regions' boxes, which leaves a line above and below them for counts and headings. */
const areaOf = ({ overlays, size }: StageBounds): Box => ({
  left: MARGIN.x,
  right: size.width - MARGIN.x,
  top: (overlays[0]?.bottom ?? 0) + STATUS_HEIGHT + MARGIN.y,
  bottom: size.height - STATUS_HEIGHT - MARGIN.y,
});

const withCards = (
  layout: Omit<StageLayout, 'clients'>,
  clients: ClientCardPlacements,
): StageLayout => ({
  ...layout,
  clients,
  points: new Map([
    ...layout.points,
    ...[...clients].map(([id, { point }]) => [id, point] as const),
  ]),
});

const assemble = (
  frame: StageBounds,
  tiers: readonly RegionHeightBand[],
  { centreX, slots }: EllipseLayout,
  { metrics }: RegionContentSizes,
): RegionBoxPlan => {
  const area = areaOf(frame);
  const points = new Map([...slots].map(([id, { point }]) => [id, point]));
  const rowSlots = new Map([...slots].map(([id, { rowSlot }]) => [id, rowSlot]));
  const regions = tiers.map(({ bottom, flank, group, top }) => {
    const own = group.servers.flatMap((id) => slots.get(id) ?? []);
    const innermost = Math.min(...own.map(({ point }) => Math.abs(point.x - centreX)));
    const room = tiers.length === 2 ? innermost - quorumOutlineReach(metrics) - SIDE_PADDING : 0;
    const halfGap = clamp(room, BOX_GAP / 2, WIDE_GAP / 2);
    // If the box at the top has no client, it shrinks, which brings its name near its servers.
    const held = boundsOf(
      own.flatMap(({ rowSlot, point }) => serverBoxesAt(metrics, point, rowSlot)),
    );
    const reach =
      flank === 0 && group.clients.length === 0
        ? Math.max(MIN_TOP_REACH, held.right - centreX, centreX - held.left) + SIDE_PADDING
        : frame.size.width;
    const left = flank > 0 ? centreX + halfGap : Math.max(area.left, centreX - reach);
    const right = flank < 0 ? centreX - halfGap : Math.min(area.right, centreX + reach);
    return { ...group, flank, box: { left, right, top, bottom } };
  });
  const reserved = [...frame.covered, ...regions.map(regionNameBoxOf)];
  const servers = { size: frame.size, metrics, points, rowSlots, reserved, isBoxed: true };
  return {
    frame,
    regions,
    layout: withCards(servers, new Map(tiers.flatMap(({ cards }) => cards))),
  };
};

const isOffLinks = ({ layout, regions }: RegionBoxPlan, box: Box): boolean =>
  isBoxClearOfPolygon(
    box,
    hullOf(
      layout,
      regions.flatMap(({ servers }) => servers),
    ),
    layout.metrics.radius,
  );

/** Returns whether the regions' names and the clients' cards are clear of the servers and their links. */
const hasClearWords = (plan: RegionBoxPlan): boolean => {
  const { layout, regions } = plan;
  const parts = regions.flatMap(({ servers }) =>
    servers.flatMap((id) => serverBoxesOf(layout, id)),
  );
  return [
    ...regions.map(regionNameBoxOf),
    ...[...layout.clients.values()].map(({ box }) => box),
  ].every((box) => isOffLinks(plan, box) && !parts.some((part) => boxesOverlap(part, box)));
};

/** Returns by how much, at most, a role is nearer to another server of its region than to its own. */
const strayOfRoles = ({ layout, regions }: RegionBoxPlan): number => {
  const pointOf = (id: NodeId): Point => layout.points.get(id) ?? ORIGIN;
  const strays = regions.flatMap(({ servers }) =>
    servers.flatMap((id) => {
      const { x, y } = roleLabelPoint(layout, id, ROLE.width);
      const role = { x: pointOf(id).x + x, y: pointOf(id).y + y };
      return servers.map((other) => distance(role, pointOf(id)) - distance(role, pointOf(other)));
    }),
  );
  return Math.max(...strays);
};

/** Returns the plan with the largest contents that fit, or null. */
const fitBoxes = (groups: readonly RegionGroup[], ring: StageBounds): RegionBoxPlan | null => {
  const pixels = { width: ring.size.width * ring.scale, height: ring.size.height * ring.scale };
  let best: RegionBoxPlan | null = null;
  let least = Number.POSITIVE_INFINITY;
  for (const scale of new Set(SHRINKING.shares.map((share) => Math.max(1, share * ring.scale)))) {
    const frame = stageBoundsAtScale(pixels, MAX_SERVERS, ring.overlays.length > 0, scale);
    if (frame.size.width < MIN_WIDTH) continue;
    const area = areaOf(frame);
    for (const contents of CONTENTS) {
      const base = contents.cost + SHRINKING.cost * (1 - scale / ring.scale);
      if (base >= least) break;
      const tiers = stackRegionBands(groups, area, contents);
      const ellipse = tiers && fitEllipse(tiers, area, contents.metrics);
      if (!tiers || !ellipse) continue;
      const cost =
        base +
        COSTS.row * (MAX_ROW_WIDTH - ellipse.rowWidth) +
        COSTS.shortRow * Math.max(0, ROW_WIDTH.ample - ellipse.rowWidth) ** 2;
      if (cost >= least) continue;
      const plan = assemble(frame, tiers, ellipse, contents);
      const total = cost + ROLE.strayCost * strayOfRoles(plan);
      if (total < least && hasClearWords(plan)) [best, least] = [plan, total];
    }
  }
  return best;
};

/** Puts further clients in the room that is left in their boxes. Returns null if one has no box or no room. */
const addClients = (plan: RegionBoxPlan, groups: readonly RegionGroup[]): RegionBoxPlan | null => {
  if (groups.length !== plan.regions.length) return null;
  const { layout } = plan;
  const regions = plan.regions.map((region, index) => ({ ...region, ...groups[index] }));
  const targets = regions.flatMap(({ box, clients, flank }) =>
    clients
      .filter((id) => !layout.clients.has(id))
      .map(
        (id): ClientCardTargetPosition => ({
          id,
          point: { x: flank < 0 ? box.left : box.right, y: box.bottom },
          areaFor: () => growBox(box, -SIDE_PADDING),
          accepts: (card) => card.width > SMALLEST_CARD_SIZE.width && isOffLinks(plan, card.box),
        }),
      ),
  );
  const taken = regions.flatMap((region) => [
    regionNameBoxOf(region),
    ...region.servers.flatMap((id) => serverBoxesOf(layout, id)),
  ]);
  const cards = addCards(layout.clients, targets, taken);
  return targets.every(({ id }) => cards.has(id))
    ? { ...plan, regions, layout: withCards(layout, cards) }
    : null;
};

/**
 * Gives each region a box, on a stage with the size and scale of `ring`. Adding clients beyond the `planned` ones moves
 * no other node if there is room for them. Returns null for a single region, or if the boxes do not fit.
 */
export const planRegionBoxes = (
  members: ClusterMembers,
  planned: readonly NodeId[],
  regions: Regions | undefined,
  ring: StageBounds,
): RegionBoxPlan | null => {
  const groups = groupByRegion(members, regions);
  const { length } = members.servers;
  if (groups.length < 2 || length === 0 || length > MAX_SERVERS) return null;
  const opening = groupByRegion({ ...members, clients: planned }, regions);
  const first =
    opening.length > 1 && planned.length < members.clients.length && fitBoxes(opening, ring);
  return (first && addClients(first, groups)) || fitBoxes(groups, ring);
};

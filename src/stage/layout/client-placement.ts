import { clamp } from '../../sim/arithmetic.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import type { Regions, Scenario } from '../../sim/scenario.ts';
import { type Box, distance, overlapArea, type Point, type Size } from './geometry.ts';
import { SPACE_BETWEEN } from './node-metrics.ts';

/** The position of a client's request and waiting time relative to its card. */
export type ClientLabelPosition = 'below' | 'beside' | 'none';

/** The centre of a client's card and its bounding box, including labels. */
export interface ClientPlacement {
  readonly point: Point;
  /** `none` if the stage only has room for the cards. */
  readonly words: ClientLabelPosition;
  /** Its maximum width, including labels. */
  readonly width: number;
  readonly box: Box;
}

/** The size of a client's card without its labels. */
export const CLIENT_CARD: Size = { width: 46, height: 38 };

const MARGIN = 8;

/** Returns the width of a label below a client: enough for `waiting 280 ms`, or on a narrow stage for the time. */
export const clientLabelWidth = ({ width }: Size): number => (width < 640 ? 92 : 122);

const CLIENT_HEIGHT_BELOW = CLIENT_CARD.height + 46;

const CLIENT_HEIGHT_BESIDE = 44;

const CLIENT_WIDTH_BESIDE: readonly [least: number, most: number] = [120, 172];

/** A stage narrower than this is treated as a phone's. */
export const NARROW_STAGE = 480;

/** Along the two sides, only in the corners, or in rows at the bottom. */
type ClientArrangement = 'sides' | 'corners' | 'foot';

const heightOf = (words: ClientLabelPosition): number => {
  switch (words) {
    case 'below':
      return CLIENT_HEIGHT_BELOW;
    case 'beside':
    case 'none':
      return CLIENT_HEIGHT_BESIDE;
  }
};

/** Returns the placement of a client whose card is centred on the point. */
export const clientPlacement = (
  point: Point,
  words: ClientPlacement['words'],
  width: number,
): ClientPlacement => {
  const left = point.x - (words === 'below' ? width : CLIENT_CARD.width) / 2;
  const height = heightOf(words);
  const top = point.y - (words === 'below' ? CLIENT_CARD.height : height) / 2;
  return { point, words, width, box: { left, top, right: left + width, bottom: top + height } };
};

/** A narrow stage shorter than this has no room for client labels. */
const LOW_STAGE = 380;

const footWords = ({ height }: Size): 'beside' | 'none' => (height < LOW_STAGE ? 'none' : 'beside');

/** Returns the number of client rows at the bottom of a narrow stage, and the clients per row. */
const footRows = (size: Size, clients: number): { rows: number; perRow: number } => {
  const least = footWords(size) === 'none' ? CLIENT_CARD.width + MARGIN : CLIENT_WIDTH_BESIDE[0];
  const perRow = clamp(Math.floor((size.width - 2 * MARGIN) / least), 1, clients);
  return { rows: Math.ceil(clients / perRow), perRow };
};

const placeAtFoot = (clients: readonly NodeId[], size: Size): Map<NodeId, ClientPlacement> => {
  const { rows, perRow } = footRows(size, clients.length);
  const room = size.width - 2 * MARGIN;
  const each = room / perRow;
  const words = footWords(size);
  const width =
    words === 'none' ? CLIENT_CARD.width : Math.min(each - SPACE_BETWEEN, CLIENT_WIDTH_BESIDE[1]);
  return new Map(
    clients.map((client, place) => {
      const row = rows - 1 - Math.floor(place / perRow);
      const column = place % perRow;
      // Cards without labels spread from edge to edge, leaving the gaps for availability labels.
      const left =
        words === 'none' && perRow > 1
          ? MARGIN + ((room - width) * column) / (perRow - 1)
          : MARGIN + each * column + (each - width) / 2;
      const point = {
        x: left + CLIENT_CARD.width / 2,
        y: size.height - MARGIN - CLIENT_HEIGHT_BESIDE * (row + 0.5),
      };
      return [client, clientPlacement(point, words, width)];
    }),
  );
};

/** The clients, the directions of their servers, and the edge assigned to each. */
interface Edges {
  readonly left: readonly ClientDirection[];
  readonly right: readonly ClientDirection[];
}

/** A client and the direction of its preferred server from the centre of the stage. */
export interface ClientDirection {
  readonly id: NodeId;
  /** The direction of its preferred server from the centre of the stage, from -1 to 1. */
  readonly towards: Point;
}

/**
 * Assigns each client to the edge nearer its server, with at most half of them on each, ordered by
 * their servers' positions.
 */
const edgesOf = (clients: readonly ClientDirection[]): Edges => {
  const most = Math.ceil(clients.length / 2);
  const byLeaning = [...clients].sort((a, b) => Math.abs(b.towards.x) - Math.abs(a.towards.x));
  const left: ClientDirection[] = [];
  const right: ClientDirection[] = [];
  for (const client of byLeaning) {
    const { x } = client.towards;
    const wantsRight = Math.abs(x) < 0.01 ? right.length < left.length : x > 0;
    const side = wantsRight ? right : left;
    const other = wantsRight ? left : right;
    (side.length < most ? side : other).push(client);
  }
  const downwards = (a: ClientDirection, b: ClientDirection) => a.towards.y - b.towards.y;
  return { left: left.sort(downwards), right: right.sort(downwards) };
};

/**
 * Returns a client's vertical position on its edge: towards its server if it is alone, otherwise in
 * order.
 */
const shareOfEdge = (
  arrangement: ClientArrangement,
  here: readonly ClientDirection[],
  place: number,
) => {
  if (arrangement === 'corners') return here.length === 1 ? 1 : place / (here.length - 1);
  return here.length === 1
    ? 0.5 + 0.25 * (here[0]?.towards.y ?? 0)
    : (place + 1) / (here.length + 1);
};

/** Returns the default positions of the clients. */
export const placeClients = (
  clients: readonly ClientDirection[],
  size: Size,
  arrangement: ClientArrangement,
): Map<NodeId, ClientPlacement> => {
  if (clients.length === 0) return new Map();
  if (arrangement === 'foot') {
    const acrossFoot = [...clients].sort((a, b) => a.towards.x - b.towards.x);
    return placeAtFoot(
      acrossFoot.map(({ id }) => id),
      size,
    );
  }
  const { left, right } = edgesOf(clients);
  const places = new Map<NodeId, ClientPlacement>();
  const halfWidth = clientLabelWidth(size) / 2;
  const room = size.height - 2 * MARGIN - CLIENT_HEIGHT_BELOW;
  for (const [here, x] of [
    [left, MARGIN + halfWidth],
    [right, size.width - MARGIN - halfWidth],
  ] as const) {
    here.forEach(({ id }, place) => {
      const share = shareOfEdge(arrangement, here, place);
      // In a corner, leave a line below for its side's availability label.
      const top = MARGIN + (room - (arrangement === 'corners' ? 24 : 0)) * share;
      const point = { x, y: top + CLIENT_CARD.height / 2 };
      places.set(id, clientPlacement(point, 'below', 2 * halfWidth));
    });
  }
  return places;
};

/** Returns the arrangements to try, best first. */
export const arrangements = (size: Size, clients: number): readonly ClientArrangement[] => {
  if (clients === 0) return ['sides'];
  if (size.width < NARROW_STAGE) return ['foot'];
  // Beside a figure the stage is nearly square, and message labels need its width.
  if (size.width < 1.6 * size.height) return ['corners', 'foot', 'sides'];
  return ['sides', 'corners'];
};

/** Returns the part of the stage that clients leave free for servers. */
export const serverArea = (
  size: Size,
  arrangement: ClientArrangement,
  clients: readonly ClientDirection[],
): Box => {
  const edges = arrangement === 'sides' ? edgesOf(clients) : { left: [], right: [] };
  const edge = clientLabelWidth(size) + SPACE_BETWEEN;
  const foot =
    arrangement === 'foot' && clients.length > 0
      ? footRows(size, clients.length).rows * CLIENT_HEIGHT_BESIDE + SPACE_BETWEEN
      : 0;
  return {
    left: MARGIN + (edges.left.length > 0 ? edge : 0),
    right: size.width - MARGIN - (edges.right.length > 0 ? edge : 0),
    top: MARGIN,
    bottom: size.height - MARGIN - foot,
  };
};

const CLEARANCE_STEP = 10;

const overlap = (box: Box, others: readonly Box[]): number =>
  others.reduce((sum, other) => sum + overlapArea(box, other), 0);

/** Returns steps from the margin to `last`, including `last` and `wanted`. */
const stepsTo = (last: number, wanted: number): readonly number[] => {
  const count = Math.max(0, Math.ceil((last - MARGIN) / CLEARANCE_STEP));
  const steps = Array.from({ length: count }, (_, step) => MARGIN + step * CLEARANCE_STEP);
  return [wanted, last, ...steps];
};

/** Returns the placement closest to the requested one that overlaps no obstacle. */
export const nearestFreePlacement = (
  wanted: ClientPlacement,
  taken: readonly Box[],
  size: Size,
): ClientPlacement => {
  const covers = overlap(wanted.box, taken);
  if (covers === 0) return wanted;
  const { point, words, width, box } = wanted;
  let best = wanted;
  let least = covers * 1_000;
  const rightmost = size.width - MARGIN - (box.right - box.left);
  const lowest = size.height - MARGIN - (box.bottom - box.top);
  for (const left of stepsTo(rightmost, box.left)) {
    for (const top of stepsTo(lowest, box.top)) {
      const to = { x: point.x + left - box.left, y: point.y + top - box.top };
      const far = distance(point, to);
      if (far >= least) continue;
      const place = clientPlacement(to, words, width);
      const cost = far + overlap(place.box, taken) * 1_000;
      if (cost >= least) continue;
      least = cost;
      best = place;
    }
  }
  return best;
};

/** Orders servers by region, so that a region's outline encloses no other server. */
export const sortByRegion = (
  servers: readonly NodeId[],
  regions: Regions | undefined,
): readonly NodeId[] => {
  if (regions === undefined) return servers;
  const together = regions.names.flatMap(({ nodes }) => nodes.filter((id) => servers.includes(id)));
  return [...new Set([...together, ...servers])];
};

/** Returns the server next to which each client is drawn: its preferred one, within its own region. */
export const preferredServers = (
  clients: Scenario['clients'],
  servers: readonly NodeId[],
  regions: Regions | undefined,
): ReadonlyMap<NodeId, NodeId> =>
  new Map(
    clients.flatMap(({ prefers }, place) => {
      const id = `c${place + 1}`;
      const region = regions?.names.find(({ nodes }) => nodes.includes(id))?.nodes ?? [];
      const nearby = region.filter((node) => servers.includes(node));
      const isAway = nearby.length > 0 && !nearby.includes(prefers ?? '');
      const server = isAway ? nearby[0] : (prefers ?? servers[place % servers.length]);
      return server === undefined ? [] : [[id, server] as const];
    }),
  );

/**
 * Moves a client from the bottom row to the left of the top server, if that space is free. From the
 * bottom row, its side of a partition would cut through the other side.
 */
export const raiseToTopServer = (
  placement: ClientPlacement,
  server: Point,
  obstacles: readonly Box[],
  size: Size,
): ClientPlacement => {
  if (placement.words === 'below' || size.width < NARROW_STAGE) return placement;
  const width = clientLabelWidth(size);
  const raised = clientPlacement({ x: MARGIN + width / 2, y: server.y }, 'below', width);
  return overlap(raised.box, obstacles) === 0 ? raised : placement;
};

/** Swaps clients' placements wherever that brings them closer to their preferred servers. */
export const swapTowardsServers = (
  placements: ReadonlyMap<NodeId, ClientPlacement>,
  serverOf: (client: NodeId) => Point | undefined,
): ReadonlyMap<NodeId, ClientPlacement> => {
  const entries = [...placements];
  const cost = (client: NodeId, { point }: ClientPlacement): number =>
    distance(point, serverOf(client) ?? point) ** 2;
  for (const one of entries)
    for (const other of entries)
      if (cost(one[0], other[1]) + cost(other[0], one[1]) < cost(...one) + cost(...other) - 1)
        [one[1], other[1]] = [other[1], one[1]];
  return new Map(entries);
};

import { expect, it } from 'vitest';
import { connectedComponents } from '../../narration/cluster.ts';
import { cutsAfterPartition } from '../../session/network/create-partition.ts';
import { clientHomeServers } from '../../session/network/home-servers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { regionsFor, WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { CHIP_DIMENSIONS } from '../chips/chip-geometry.ts';
import { chooseStageBounds, defaultNodePositions } from '../layout/arrange-stage.ts';
import {
  boxesOverlap,
  distance,
  distanceToSegment,
  growBox,
  isBoxInside,
  isInsidePolygon,
  segmentMeetsBox,
} from '../layout/geometry.ts';
import { serverBoxesOf } from '../layout/row-slots.ts';
import { outlinesAroundServers } from '../quorums/place-quorums.ts';
import { partitionRegionBoxes } from './cut-boxes.ts';
import { planRegionBoxes, regionNameBoxOf } from './plan-boxes.ts';
import { nodesOf, orderRingWestToEast } from './region-groups.ts';

const LAPTOP = { width: 907, height: 377 };
const PHONE = { width: 390, height: 346 };
const TALL_PHONE = { width: 390, height: 486 };
const CAMERA = { x: 0.5, y: 0.5, scale: 1 };
const THREE_REGIONS = ['virginia', 'virginia', 'dublin', 'dublin', 'california'];
const WORLD = ['virginia', 'california', 'tokyo', 'pune', 'dublin'];
const USERS = ['virginia', 'dublin'];

/** Lays out servers and clients in these regions. Clients after the first `opening` were added during play. */
const layOut = (sites, users, pixels = LAPTOP, { opening = users.length, ...options } = {}) => {
  const servers = sites.map((_, index) => `n${index + 1}`);
  const clients = users.map((_, index) => `c${index + 1}`);
  const members = { servers, clients };
  const regions = regionsFor(
    Object.fromEntries(nodesOf(members).map((id, index) => [id, [...sites, ...users][index]])),
  );
  const planned = {
    servers: orderRingWestToEast(servers, regions, false),
    clients: clients.slice(0, opening),
  };
  const homes = clientHomeServers(
    { clients: clients.map(() => ({})), regions, script: [] },
    servers,
  );
  const nodes = { clients, homes, planned, positions: {} };
  const frame = chooseStageBounds(pixels, nodes, { hasOverlay: false, isPlaced: true, ...options });
  const plan = planRegionBoxes(members, planned.clients, regions, frame);
  const cutOff = (side) => {
    const cuts = cutsAfterPartition(members, new Set(), new Set(side));
    return partitionRegionBoxes(plan, connectedComponents(members, cuts), cuts, CAMERA);
  };
  return { cutOff, members, plan, regions, ring: () => defaultNodePositions(nodes, frame) };
};

const drawCase = (seed: number) => {
  let count = 0;
  const choose = (options) => pick(draw(streamKey(seed, 'boxes'), count++), options);
  const several = (lengths, options) =>
    Array.from({ length: choose(lengths) }, () => choose(options));
  const between = (least, most) => least + choose([...Array(most - least).keys()]);
  const pool = several([3, 4, 7], WORLD_REGIONS);
  return layOut(
    several([2, 3, 4, 5, 6, 7], pool),
    several([0, 1, 2, 2, 3, 4], pool),
    { width: between(680, 1_400), height: between(340, 760) },
    {
      isPresenting: choose([false, true]),
      hasOverlay: choose([false, false, true]),
      opening: choose([2, 4]),
    },
  );
};

const CASES = Array.from({ length: 200 }, (_, seed) => ({ seed, ...drawCase(seed) })).filter(
  ({ plan }) => plan,
);

const pairsOf = (items) =>
  items.flatMap((one, index) => items.slice(0, index).map((other) => [one, other]));

const partsOf = (layout, id) =>
  (layout.clients.has(id) ? [layout.clients.get(id).box] : serverBoxesOf(layout, id)).map((box) =>
    growBox(box, -0.01),
  );

const failingSeeds = (holds) => CASES.filter((each) => !holds(each)).map(({ seed }) => seed);

it('gives most random placements boxes', () => {
  expect(CASES.length).toBeGreaterThan(140);
});

it('keeps every node, with its row and role, in its region’s box', () => {
  const holds = ({ members, plan: { layout, regions } }) =>
    nodesOf(members).every((id) =>
      partsOf(layout, id).every((part) =>
        isBoxInside(part, regions.find((region) => nodesOf(region).includes(id)).box),
      ),
    );
  expect(failingSeeds(holds)).toEqual([]);
});

it('lets no box cover another, and no node or name', () => {
  const areApart = (groups) =>
    pairsOf(groups).every(
      ([one, other]) => !one.some((a) => other.some((b) => boxesOverlap(a, b))),
    );
  const holds = ({ members, plan: { frame, layout, regions } }) =>
    areApart([frame.covered, ...regions.map(({ box }) => [box])]) &&
    areApart([regions.map(regionNameBoxOf), ...nodesOf(members).map((id) => partsOf(layout, id))]);
  expect(failingSeeds(holds)).toEqual([]);
});

it('lets no link meet a third server, a card or a name', () => {
  const holds = ({ members, plan: { layout, regions } }) => {
    const points = members.servers.map((id) => layout.points.get(id));
    const boxes = [
      ...regions.map(regionNameBoxOf),
      ...members.clients.flatMap((id) => partsOf(layout, id)),
    ];
    return pairsOf(points).every(
      ([a, b]) =>
        points.every(
          (c) => c === a || c === b || distanceToSegment(c, a, b) > layout.metrics.radius,
        ) && !boxes.some((box) => segmentMeetsBox(a, b, box)),
    );
  };
  expect(failingSeeds(holds)).toEqual([]);
});

it('keeps a quorum’s outline off the chips', () => {
  const holds = ({ members: { servers }, plan: { layout } }) => {
    const [outline] = outlinesAroundServers(layout, servers, false);
    return servers.every((id) => {
      const { y } = layout.points.get(id);
      const { left, right } = growBox(serverBoxesOf(layout, id)[1], -CHIP_DIMENSIONS.gap);
      return [left, right].every((x) =>
        [-1, 1].every(
          (sign) => !isInsidePolygon({ x, y: y + (sign * CHIP_DIMENSIONS.height) / 2 }, outline),
        ),
      );
    });
  };
  expect(failingSeeds(holds)).toEqual([]);
});

it('moves nothing when any region is cut off, and keeps its nodes within its border', () => {
  const holds = ({ cutOff, plan }) =>
    plan.regions.every((region, index) => {
      const shown = cutOff(nodesOf(region));
      return (
        shown?.layout === plan.layout &&
        nodesOf(region).every((id) =>
          isInsidePolygon(plan.layout.points.get(id), shown.regions[index].outline),
        )
      );
    });
  expect(failingSeeds(holds)).toEqual([]);
});

it('never lets the quorums of two sides overlap', () => {
  const holds = ({ cutOff, members: { servers }, plan: { layout, regions } }) =>
    [...regions.map((region) => [region]), ...pairsOf(regions)].every((cut) => {
      const side = cut.flatMap(nodesOf);
      if (!cutOff(side)?.zones) return true;
      const [one, other] = [true, false].map((isIn) =>
        outlinesAroundServers(
          layout,
          servers.filter((id) => side.includes(id) === isIn),
          false,
        ),
      );
      const enters = (a, b) =>
        a.flat().some((point) => b.some((outline) => isInsidePolygon(point, outline)));
      return !enters(one, other) && !enters(other, one);
    });
  expect(failingSeeds(holds)).toEqual([]);
});

it('runs clockwise from west to east', () => {
  expect(layOut(WORLD, USERS).plan.regions.map(({ flank, name }) => `${name} ${flank}`)).toEqual([
    'california -1',
    'virginia -1',
    'dublin 0',
    'pune 1',
    'tokyo 1',
  ]);
});

it('marks the side with fewer regions as cut off, and neither of two', () => {
  const namesOf = ({ regions }) =>
    regions.filter(({ isCutOff }) => isCutOff).map(({ name }) => name);
  expect(namesOf(layOut(THREE_REGIONS, USERS).cutOff(['n1', 'n2', 'c1']))).toEqual(['virginia']);
  expect(namesOf(layOut(USERS, USERS).cutOff(['n1', 'c1']))).toEqual([]);
  expect(namesOf(layOut(['virginia', 'virginia'], USERS).cutOff(['c2']))).toEqual(['dublin']);
});

it('has no boxes on a phone, for one region, or for a partition that splits a region or crosses itself', () => {
  expect(layOut(THREE_REGIONS, USERS, PHONE).plan).toBeNull();
  expect(layOut(THREE_REGIONS, USERS, TALL_PHONE).plan).toBeNull();
  expect(layOut(['dublin', 'dublin'], ['dublin']).plan).toBeNull();
  expect(layOut(THREE_REGIONS, USERS).cutOff(['n1', 'c1'])).toBeNull();
  expect(layOut(WORLD, []).cutOff(['n1', 'n4'])).toBeNull();
});

it.each(['virginia', 'california'])(
  'moves no node for a client that finds room in %s',
  (region) => {
    const before = layOut(THREE_REGIONS, USERS).plan.layout.points;
    const after = layOut(THREE_REGIONS, [...USERS, region], LAPTOP, { opening: 2 }).plan.layout
      .points;
    expect([...after]).toEqual([...before, ['c3', expect.anything()]]);
  },
);

it.each(['dublin', 'tokyo'])(
  'lays the boxes out again for a client that finds no room in %s',
  (region) => {
    const { layout, regions } = layOut(THREE_REGIONS, [...USERS, region], LAPTOP, {
      opening: 2,
    }).plan;
    expect(
      isBoxInside(layout.clients.get('c3').box, regions.find(({ name }) => name === region).box),
    ).toBe(true);
  },
);

it.each([LAPTOP, PHONE, TALL_PHONE])(
  'turns a ring of $width × $height so that west is left, with a card near its region',
  (pixels) => {
    const { clients, servers } = layOut(WORLD, ['tokyo'], pixels).ring();
    const [california, tokyo] = [servers.get('n2'), servers.get('n3')];
    expect(california.x).toBeLessThan(tokyo.x);
    const { point } = clients.get('c1');
    expect(distance(point, tokyo)).toBeLessThan(distance(point, california));
  },
);

it('only turns a hash ring', () => {
  const { members, regions } = layOut([...USERS, 'california', ...USERS], []);
  expect('n1 n2 n3 n4 n5 n1 n2 n3 n4').toContain(
    orderRingWestToEast(members.servers, regions, true).join(' '),
  );
});

it('gives the opposite servers of a pair the same seats', () => {
  const first = layOut(['virginia', 'virginia', 'dublin'], []);
  const second = layOut(['dublin', 'virginia', 'virginia'], []);
  const opposite = { n1: 'n3', n2: 'n2', n3: 'n1' };
  expect(orderRingWestToEast(Object.values(opposite), second.regions, false)).toEqual(
    orderRingWestToEast(first.members.servers, first.regions, false).map((id) => opposite[id]),
  );
});

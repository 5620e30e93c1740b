import { expect, it } from 'vitest';
import { FREE_PLAY_STAGE_SIZES } from '../testing/screens.ts';
import { chooseStageBounds, defaultNodePositions, nodesToReserveRoomFor } from './arrange-stage.ts';
import { CARD_SIZES, SMALLEST_CARD_SIZE } from './client-placement.ts';
import { areaInsideMargins } from './flanks.ts';
import { boxesOverlap } from './geometry.ts';
import { placeCard } from './place-cards.ts';

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];

const cardsOf = ({ isPresenting, pixels }, count: number, planned: readonly string[]) => {
  const ids = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const homes = new Map(Object.entries({ c1: 'n2', c2: 'n2' }));
  const nodes = {
    planned: { servers: ids, clients: planned },
    clients: ['c1', 'c2'],
    homes,
    positions: {},
  };
  const frame = chooseStageBounds(pixels, nodes, { hasOverlay: false, isPresenting });
  return [...defaultNodePositions(nodes, frame).clients.values()].map(({ form, point, width }) => ({
    form,
    width,
    isLeft: 2 * point.x < frame.size.width,
  }));
};

it.each([
  ...FREE_PLAY_STAGE_SIZES,
  { name: 'half of 1366x657', pixels: { width: 450, height: 380 } },
])('two clients of one server have equal cards, one on each flank, at $name', (screen) => {
  for (let count = 2; count <= 9; count++) {
    const [one, other] = cardsOf(screen, count, ['c1', 'c2']);
    expect(other, `${count} servers`).toEqual({ ...one, isLeft: !one.isLeft });
    expect(one.width).toBeGreaterThan(SMALLEST_CARD_SIZE.width);
  }
});

it.each(FREE_PLAY_STAGE_SIZES.slice(0, 2))(
  'a client added during play gets a full card on the empty flank at $name',
  (screen) => {
    expect(cardsOf(screen, 5, ['c1'])).toMatchObject([
      { form: 'full', isLeft: false },
      { form: 'full', isLeft: true },
    ]);
  },
);

it('a card moves only to avoid an obstacle', () => {
  const area = areaInsideMargins({ width: 1000, height: 500 });
  const target = { id: 'c1', point: { x: 500, y: 250 }, areaFor: () => area };
  expect(placeCard(target, CARD_SIZES[0], []).point).toEqual(target.point);
  const obstacle = { left: 450, top: 200, right: 550, bottom: 300 };
  expect(boxesOverlap(placeCard(target, CARD_SIZES[0], [obstacle]).box, obstacle)).toBe(false);
  expect(placeCard(target, CARD_SIZES[0], [area])).toBeUndefined();
});

it('places the servers of a region next to each other', () => {
  const names = [
    { name: 'eu', nodes: ['n1', 'n4', 'c2'] },
    { name: 'us', nodes: ['n2', 'n5'] },
  ];
  const members = { servers, clients: [] };
  const regions = { names, latencyMicros: [] };
  expect(nodesToReserveRoomFor(members, { clients: [], regions }).servers.join()).toBe(
    'n1,n4,n2,n5,n3',
  );
  expect(nodesToReserveRoomFor(members, { clients: [] }).servers).toEqual(servers);
});

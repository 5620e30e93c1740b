import { describe, expect, it } from 'vitest';
import { defaultNodePositions } from '../layout/arrange-stage.ts';
import {
  boxesOverlap,
  distanceToBox,
  growBox,
  isBoxInside,
  type Size,
} from '../layout/geometry.ts';
import { layoutStage, MAX_PHONE_WIDTH_PIXELS } from '../layout/layout.ts';
import { serverBoxesOf } from '../layout/row-slots.ts';
import { MIN_RADIUS_FOR_TWO_LINES } from '../nodes/glyph-geometry.ts';
import { gapBetween } from './areas.ts';
import { partitionSideAtPoint } from './drop.ts';
import { layoutTwoSides, type TwoSidedLayoutRequest } from './split-stage.ts';

const LOW = { width: 907, height: 377 };
const PHONE = { width: 390, height: 346 };
const PHONE_STORY = { width: 390, height: 380 };
const TALL_PHONE = { width: 390, height: 486 };

const split = (
  size: Size,
  count: number,
  minority: readonly string[],
  {
    clients = ['c1', 'c2'],
    ...changes
  }: Partial<TwoSidedLayoutRequest> & { clients?: string[] } = {},
) => {
  const servers = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const rest = servers.filter((id) => !minority.includes(id));
  const homes = new Map(Object.entries({ c1: rest[0], c2: minority[0] }));
  const planned = { servers, clients: changes.planned ?? clients };
  const plan = defaultNodePositions(
    { planned, clients, homes, positions: {} },
    { size, covered: [] },
  );
  return layoutTwoSides({
    whole: {
      ...layoutStage(plan, {}),
      isOnPhone: size.width <= MAX_PHONE_WIDTH_PIXELS,
    },
    parts: [
      { servers: rest, clients: ['c1'] },
      { servers: minority, clients: clients.slice(1) },
    ],
    homes,
    planned: clients,
    bridging: [],
    freedom: 'any',
    covered: [],
    ...changes,
  });
};

describe.each([
  { name: 'a low stage', size: LOW, most: 9 },
  { name: 'a phone', size: PHONE, most: 7 },
  { name: 'a tall phone', size: TALL_PHONE, most: 9 },
  { name: 'a presented stage', size: { width: 590, height: 343 }, most: 7 },
  { name: 'half of a low stage', size: { width: 450, height: 380 }, most: 5 },
])('on $name', ({ size, most }) => {
  it(`any split of up to ${most} servers has every node and heading apart, in its own rectangle, and a card on each flank`, () => {
    for (let count = 2; count <= most; count++)
      for (let few = 1; 2 * few <= count; few++) {
        const minority = ['n2', 'n3', 'n4', 'n5'].slice(0, few);
        const result = split(size, count, minority);
        expect(result, `${few} of ${count}`).not.toBeNull();
        const { areas, headings, layout } = result;
        const flanks = [...layout.clients.values()].map(({ point }) => 2 * point.x < size.width);
        // Six servers on the lowest stage leave room for legible cards on only one flank.
        if (count !== 6 || size.height >= LOW.height)
          expect(new Set(flanks).size, `flanks, ${few} of ${count}`).toBe(2);
        const taken = headings.flatMap(({ status, counts }) => [status, ...counts]);
        for (const id of layout.points.keys()) {
          const boxes = [layout.clients.get(id)?.box ?? serverBoxesOf(layout, id)].flat();
          const area = areas[Number(id === 'c2' || minority.includes(id))];
          const misplaced = boxes
            .map((box) => growBox(box, -1))
            .filter((box) => !isBoxInside(box, area) || taken.some((it) => boxesOverlap(box, it)));
          expect(misplaced, `${id}, ${few} of ${count}`).toEqual([]);
          taken.push(...boxes);
        }
      }
  });
});

it.each([
  [3, 1],
  [4, 1],
  [4, 2],
  [5, 1],
  [5, 2],
])('leaves room for terms in the discs of %i servers on a phone, with %i cut off', (count, few) => {
  const { metrics } = split(PHONE, count, ['n2', 'n3'].slice(0, few)).layout;
  expect(metrics.radius).toBeGreaterThanOrEqual(MIN_RADIUS_FOR_TWO_LINES);
});

it.each([
  [8, 1],
  [8, 3],
  [9, 1],
  [9, 4],
])('leaves %i servers in their places on a phone, with %i cut off', (count, few) => {
  expect(split(PHONE, count, ['n2', 'n3', 'n4', 'n5'].slice(0, few))).toBeNull();
});

it.each([
  [683, 240, 7],
  [614, 280, 7],
  [614, 200, 7],
  [512, 220, 7],
  [422, 260, 7],
  [390, 240, 5],
])('a stage of %i × %i has two rectangles for up to %i servers', (width, height, most) => {
  for (let count = 3; count <= most; count++)
    for (let few = 1; 2 * few <= count; few++)
      for (const bridging of [[], ['c1', 'c2']]) {
        const minority = ['n2', 'n3', 'n4'].slice(0, few);
        const result = split({ width, height }, count, minority, { bridging });
        expect(result, `${few} of ${count}`).not.toBeNull();
        const { areas, headings, layout } = result;
        const taken = headings.flatMap(({ status, counts }) => [status, ...counts]);
        for (const id of layout.points.keys()) {
          const boxes = [layout.clients.get(id)?.box ?? serverBoxesOf(layout, id)].flat();
          const area = areas[Number(id === 'c2' || minority.includes(id))];
          for (const box of boxes.map((each) => growBox(each, -1))) {
            expect(bridging.includes(id) || isBoxInside(box, area), id).toBe(true);
            expect(taken.filter((other) => boxesOverlap(box, other))).toEqual([]);
          }
          taken.push(...boxes);
        }
      }
});

it('opens a wide ring on the side where the minority stands', () => {
  const [right, left] = [
    ['n2', 'n3'],
    ['n4', 'n5'],
  ].map((few) => split(LOW, 5, few).areas);
  expect(right[1].left).toBeGreaterThan(right[0].right);
  expect(left[1].right).toBeLessThan(left[0].left);
});

it('turns the ring so that a lone server goes to the nearer of the top and the bottom', () => {
  const [top, bottom] = ['n1', 'n3'].map((id) => split(LOW, 5, [id]).areas);
  expect(top[1].bottom).toBeLessThan(top[0].top);
  expect(bottom[1].top).toBeGreaterThan(bottom[0].bottom);
});

it('keeps a hash ring in order, and leaves it alone if no line parts it', () => {
  const { points } = split(LOW, 5, ['n1', 'n5'], { freedom: 'turn' }).layout;
  const angles = [...points.values()]
    .slice(0, 5)
    .map(({ x, y }) => Math.atan2(y - LOW.height / 2, x - LOW.width / 2));
  expect(angles.filter((angle, index) => angle < angles.at(index - 1))).toHaveLength(1);
  expect(split(LOW, 5, ['n1', 'n3'], { freedom: 'turn' })).toBeNull();
  expect(split(LOW, 5, ['n1', 'n3'])).not.toBeNull();
});

it.each([LOW, PHONE, TALL_PHONE])(
  'stands a client that reaches both sides on the gap at $width × $height',
  (size) => {
    const { areas, layout } = split(size, 5, ['n2', 'n3'], { bridging: ['c2'] });
    const point = layout.points.get('c2');
    expect(distanceToBox(point, gapBetween(areas))).toBe(0);
    expect(partitionSideAtPoint(areas, point, true)).toBe('both');
    expect(partitionSideAtPoint(areas, layout.points.get('n2'), true)).toBe(1);
  },
);

it.each([LOW, PHONE, TALL_PHONE])(
  'moves nothing when a side gets its first client at $width × $height',
  (size) => {
    const before = split(size, 5, ['n3'], { clients: ['c1'] }).layout.points;
    const after = split(size, 5, ['n3'], { planned: ['c1'] }).layout.points;
    expect([...after].slice(0, -1)).toEqual([...before]);
  },
);

it.each([
  [3, LOW],
  [4, LOW],
  [3, TALL_PHONE],
  [4, TALL_PHONE],
  [4, PHONE_STORY],
])(
  'leaves room for identifiers in the discs when %i of a ring of 8 pointers are cut off',
  (few, size) => {
    const { metrics } = split(size, 8, ['n5', 'n6', 'n7', 'n8'].slice(-few), {
      freedom: 'open',
    }).layout;
    expect(metrics.radius).toBeGreaterThanOrEqual(MIN_RADIUS_FOR_TWO_LINES);
  },
);

import { expect, it } from 'vitest';
import { chooseStageBounds, defaultNodePositions } from './arrange-stage.ts';
import { distance, interpolate, moveBox, segmentMeetsBox } from './geometry.ts';
import { layoutStage } from './layout.ts';
import { rowSlotBox } from './row-slots.ts';

const layOut = (count: number, width: number, height: number, dragged = {}) => {
  const servers = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const clients = ['c1', 'c2'];
  const homes = new Map(Object.entries({ c1: 'n1', c2: `n${Math.ceil(count / 2)}` }));
  const nodes = { planned: { servers, clients }, clients, homes, positions: {} };
  const frame = chooseStageBounds({ width, height }, nodes, { hasOverlay: false });
  const layout = layoutStage(
    defaultNodePositions({ ...nodes, positions: dragged }, frame),
    dragged,
  );
  return { layout, servers, points: servers.map((id) => layout.points.get(id)!) };
};

it.each([
  [3, 390, 508],
  [5, 390, 508],
  [5, 605, 480],
  [4, 979, 624],
  [7, 979, 624],
  [9, 979, 624],
  [5, 1900, 1000],
])(
  'puts %i servers on a true circle at %i × %i, with the clients further out',
  (count, width, height) => {
    const { layout, points } = layOut(count, width, height);
    const centre = points.reduce((mean, point, index) => interpolate(mean, point, 1 / (index + 1)));
    const radius = distance(centre, points[0]);
    for (const point of points) expect(distance(centre, point)).toBeCloseTo(radius);
    for (const { point } of layout.clients.values())
      expect(distance(centre, point)).toBeGreaterThan(radius);
  },
);

it.each([2, 3, 4, 5, 6, 7, 8, 9])(
  'keeps the rows of %i servers clear of every link on a laptop',
  (count) => {
    const { layout, points, servers } = layOut(count, 979, 624);
    const rowOf = (id: string) =>
      moveBox(rowSlotBox(layout.metrics, layout.rowSlots!.get(id)!), layout.points.get(id)!);
    const crossed = servers.filter((id) =>
      points.some((from) => points.some((to) => segmentMeetsBox(from, to, rowOf(id)))),
    );
    expect(layout.rowSlots?.size).toBe(count);
    expect(crossed).toEqual([]);
  },
);

it('keeps a dragged server’s row beside it until it would leave the stage or face inwards', () => {
  const sideAt = (x: number) =>
    layOut(5, 979, 624, { n2: [x, 0.62] }).layout.rowSlots?.get('n2')?.side;
  expect([0.65, 0.95, 0.4].map(sideAt)).toEqual(['right', undefined, undefined]);
});

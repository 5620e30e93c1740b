import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseStageBounds, defaultNodePositions } from './arrange-stage.ts';
import { largestFittingMetrics } from './fitting-metrics.ts';
import { type Box, boxesOverlap, isBoxInside } from './geometry.ts';
import { applyCamera, layoutStage, obstaclesOf, type StageLayout } from './layout.ts';
import { nodeBox } from './node-metrics.ts';
import { serverBoxesOf } from './row-slots.ts';
import { planStage } from './stage-plan.ts';

const names = (letter: string, count: number): string[] =>
  Array.from({ length: count }, (_, place) => `${letter}${place + 1}`);

const layOut = (
  servers: number,
  clients: number,
  width: number,
  height: number,
  positions: Readonly<Record<string, readonly [number, number]>> = {},
): StageLayout =>
  layoutStage(planStage(names('n', servers), names('c', clients), { width, height }), positions);

const boxes = (layout: StageLayout): Box[] =>
  [...layout.points].flatMap(
    ([id, point]) =>
      layout.clients.get(id)?.box ??
      (layout.rowSlots ? serverBoxesOf(layout, id) : nodeBox(layout.metrics, point)),
  );

const stages = [
  { name: 'a laptop', width: 1016, height: 496 },
  { name: 'a projector', width: 700, height: 420 },
  { name: 'a phone', width: 390, height: 330 },
];

describe('the layout of the stage', () => {
  for (const { name, width, height } of stages) {
    it(`puts 1 to 9 servers and up to 3 clients on ${name} with nothing overlapping or cut off`, () => {
      for (let servers = 1; servers <= 9; servers++) {
        for (let clients = 0; clients <= 3; clients++) {
          const layout = layOut(servers, clients, width, height);
          const all = boxes(layout);
          const stage = { left: 0, top: 0, right: width, bottom: height };
          all.forEach((box, place) => {
            expect(isBoxInside(box, stage), `${servers} servers, ${clients} clients`).toBe(true);
            for (const other of all.slice(place + 1)) {
              expect(boxesOverlap(box, other), `${servers} servers, ${clients} clients`).toBe(
                false,
              );
            }
          });
        }
      }
    });
  }

  it('leaves a client beside its server if avoiding a label would move it far away', () => {
    // The positions from `A leader in the minority partition`, on a phone in landscape.
    const positions = {
      n1: [0.31, 0.22],
      n2: [0.58, 0.2],
      n3: [0.45, 0.66],
      n4: [0.82, 0.26],
      n5: [0.74, 0.72],
      c1: [0.09, 0.34],
      c2: [0.92, 0.62],
      c3: [0.09, 0.72],
    };
    const planned = { servers: names('n', 5), clients: names('c', 3) };
    const nodes = { planned, clients: planned.clients, homes: new Map(), positions };
    const frame = chooseStageBounds({ width: 540, height: 282 }, nodes, { hasOverlay: false });
    const { points } = layoutStage(defaultNodePositions(nodes, frame), positions, frame.covered);
    expect(points.get('c2')!.x).toBeGreaterThan(points.get('n5')!.x);
  });

  it('shows five servers in full on a laptop and on a projector', () => {
    expect(layOut(5, 2, 1016, 496).metrics.detail).toBe('full');
    expect(layOut(5, 2, 700, 420).metrics.detail).toBe('full');
  });

  it('keeps the names and logs of twenty-five servers on a laptop', () => {
    const { detail, radius } = layOut(25, 1, 1016, 496).metrics;
    expect(detail).toBe('small');
    expect(radius).toBeGreaterThanOrEqual(18);
  });

  it('keeps a hundred servers apart on a laptop', () => {
    const all = boxes(layOut(100, 1, 1016, 496));
    all.forEach((box, place) => {
      for (const other of all.slice(place + 1)) expect(boxesOverlap(box, other)).toBe(false);
    });
  });

  it('begins with the first server at the top, and goes round clockwise', () => {
    const { points } = layOut(5, 0, 1016, 496);
    const [first, second, , , fifth] = names('n', 5).map((id) => points.get(id)!);
    expect(first!.x).toBeCloseTo(508);
    expect(second!.x).toBeGreaterThan(first!.x);
    expect(fifth!.x).toBeLessThan(first!.x);
    for (const { y } of points.values()) expect(y).toBeGreaterThanOrEqual(first!.y);
  });

  it('places two servers side by side, the first on the left with its client', () => {
    const servers = names('n', 2);
    const size = { width: 1016, height: 496 };
    const plan = planStage(servers, ['c1'], size, new Map([['c1', 'n1']]));
    const xs = [plan.clients.get('c1')?.point.x, ...servers.map((id) => plan.servers.get(id)?.x)];
    expect(xs).toEqual(xs.toSorted((a = 0, b = 0) => a - b));
    expect(plan.servers.get('n1')?.y).toBeCloseTo(plan.servers.get('n2')?.y ?? 0);
  });

  it('keeps the names of a hundred servers on a laptop and on a projector', () => {
    expect(layOut(100, 1, 1016, 496).metrics.radius).toBeGreaterThanOrEqual(14);
    expect(layOut(100, 1, 700, 420).metrics.radius).toBeGreaterThanOrEqual(12);
  });

  it('keeps a hundred servers apart on a phone', () => {
    const all = boxes(layOut(100, 1, 390, 330));
    all.forEach((box, place) => {
      for (const other of all.slice(place + 1)) expect(boxesOverlap(box, other)).toBe(false);
    });
  });

  it('keeps the names of twenty-five servers on a projector', () => {
    expect(layOut(25, 2, 700, 420).metrics.radius).toBeGreaterThanOrEqual(15);
  });

  it('shows the values of five servers on the stage that a projector of 1024 × 768 leaves', () => {
    for (const clients of [0, 1, 2, 3]) {
      expect(['full', 'compact']).toContain(layOut(5, clients, 717, 310).metrics.detail);
    }
  });

  it('moves servers out from under overlays', () => {
    const covered = [{ left: 600, right: 1_000, top: 0, bottom: 50 }];
    const plan = planStage(names('n', 3), [], { width: 1_000, height: 500 });
    const layout = layoutStage(plan, { n2: [0.8, 0.1] }, covered);
    expect(nodeBox(layout.metrics, layout.points.get('n2')!).top).toBeGreaterThanOrEqual(50);
  });

  it('places each client at the edge nearest to its preferred server', () => {
    const servers = names('n', 5);
    const prefers = new Map([
      ['c1', 'n2'],
      ['c2', 'n5'],
    ]);
    const { clients } = planStage(servers, ['c1', 'c2'], { width: 1016, height: 496 }, prefers);
    expect(clients.get('c1')!.point.x).toBeGreaterThan(508);
    expect(clients.get('c2')!.point.x).toBeLessThan(508);
    const alone = planStage(servers, ['c1'], { width: 1016, height: 496 }, prefers);
    expect(alone.clients.get('c1')!.point.x).toBeGreaterThan(508);
  });

  it('moves clients aside for servers placed on top of them', () => {
    const { point } = planStage(names('n', 5), ['c1'], { width: 1000, height: 500 }).clients.get(
      'c1',
    )!;
    const layout = layOut(5, 1, 1000, 500, { n1: [point.x / 1000, point.y / 500] });
    const { box } = layout.clients.get('c1')!;
    for (const id of names('n', 5)) {
      for (const part of serverBoxesOf(layout, id)) {
        expect(boxesOverlap(box, part), id).toBe(false);
      }
    }
  });

  it('shrinks servers that a scenario places close together, but not for one dragged server', () => {
    const close = (count: number) =>
      Object.fromEntries(
        names('n', count).map((id, place) => [id, [0.3 + place * 0.04, 0.5] as const]),
      );
    const usual = layOut(9, 0, 1016, 496).metrics.radius;
    expect(layOut(9, 0, 1016, 496, close(9)).metrics.radius).toBeLessThan(usual);
    expect(layOut(9, 0, 1016, 496, close(2)).metrics.radius).toBe(usual);
  });

  it('shrinks servers to keep them apart after moving them in from the edges of a short stage', () => {
    const size = { width: 1026, height: 296 };
    const covered = [{ left: 570, right: 1026, top: 0, bottom: 46 }];
    const { metrics, points } = layoutStage(
      planStage(names('n', 5), [], size, new Map(), covered),
      { n1: [0.34, 0.25], n2: [0.34, 0.75], n3: [0.7, 0.15], n4: [0.88, 0.5], n5: [0.7, 0.85] },
      covered,
    );
    const [above, below] = ['n3', 'n5'].map((id) => nodeBox(metrics, points.get(id)!));
    expect(metrics.detail).toBe('compact');
    expect(above!.bottom).toBeLessThanOrEqual(below!.top);
  });

  it('leaves a dragged node where it was put and moves no other', () => {
    const usual = layOut(5, 1, 1000, 500);
    const dragged = layOut(5, 1, 1000, 500, { n2: [0.5, 0.5] });
    expect(dragged.points.get('n2')).toEqual({ x: 500, y: 250 });
    expect(dragged.points.get('n1')).toEqual(usual.points.get('n1'));
  });

  it('keeps everything inside the stage wherever it is dragged, at any size', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 12 }),
        fc.integer({ min: 0, max: 3 }),
        fc.integer({ min: 360, max: 1600 }),
        fc.integer({ min: 300, max: 1000 }),
        fc.double({ min: -1, max: 2, noNaN: true }),
        fc.double({ min: -1, max: 2, noNaN: true }),
        (servers, clients, width, height, x, y) => {
          const layout = layOut(servers, clients, width, height, { n1: [x, y], c1: [y, x] });
          const stage = { left: -0.01, top: -0.01, right: width + 0.01, bottom: height + 0.01 };
          for (const box of boxes(layout)) expect(isBoxInside(box, stage)).toBe(true);
        },
      ),
      { numRuns: 60 },
    );
  });
});

describe('the zoomed stage', () => {
  const whole = layOut(100, 1, 1016, 496);
  const servers = names('n', 100).map((id) => whole.points.get(id)!);
  const closer = (scale: number) =>
    largestFittingMetrics(() => servers, scale, whole.size, whole.metrics);

  it('keeps nodes apart at any zoom', () => {
    for (const scale of [1, 1.4, 2, 2.8, 4]) {
      const metrics = closer(scale);
      const seen = applyCamera(whole, metrics, { scale, x: 0.5, y: 0.5 });
      const all = names('n', 100).map((id) => nodeBox(metrics, seen.points.get(id)!));
      all.forEach((box, place) => {
        for (const other of all.slice(place + 1)) expect(boxesOverlap(box, other)).toBe(false);
      });
    }
  });

  it('is centred on the camera’s position', () => {
    const { x, y } = whole.points.get('n42')!;
    const camera = { scale: 3, x: x / 1016, y: y / 496 };
    const seen = applyCamera(whole, closer(3), camera).points.get('n42')!;
    expect(seen.x).toBeCloseTo(508);
    expect(seen.y).toBeCloseTo(248);
  });
});

it('keeps labels off the values below small discs', () => {
  const layout = layoutStage(
    planStage(names('n', 5), ['c1', 'c2'], { width: 390, height: 352 }, undefined, [], {
      isPositioned: true,
    }),
    {},
  );
  expect(layout.metrics.detail).toBe('small');
  const point = layout.points.get('n5')!;
  const top = point.y + layout.metrics.radius + 12;
  const value = { left: point.x - 48, right: point.x + 48, top, bottom: top + 16 };
  expect(obstaclesOf(layout).some((box) => isBoxInside(value, box))).toBe(true);
});

it.each([
  { servers: 100, height: 560, clearFrom: 386 },
  { servers: 4, height: 320, clearFrom: 568 },
])(
  'keeps $servers servers clear of the verdicts on a tight stage',
  ({ servers, height, clearFrom }) => {
    const reserved = { left: 386, right: 750, top: 0, bottom: 46 };
    const plan = planStage(names('n', servers), [], { width: 750, height }, new Map(), [reserved]);
    const verdicts = { ...reserved, left: clearFrom };
    expect(
      boxes(layoutStage(plan, {}, [reserved])).filter((box) => boxesOverlap(box, verdicts)),
    ).toEqual([]);
  },
);

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  boxAround,
  distance,
  interpolate,
  isInsidePolygon,
  type MessageLane,
  type Point,
  polygonArea,
} from '../layout/geometry.ts';
import { laneFractionAtBoundary, type ZoneOutline } from './boundaries.ts';
import { GRID_CELL_SIZE } from './grid.ts';
import { growZones, type NodeWithSide } from './grow-zones.ts';

const size = { width: 1000, height: 500 };

const site = (x: number, y: number, group: number): NodeWithSide => {
  const body = boxAround({ x, y }, 15, 15);
  return { point: { x, y }, group, body, box: body };
};

const straight = (start: Point, end: Point): MessageLane => ({
  start,
  control: interpolate(start, end, 0.5),
  end,
  degrees: 0,
});

const holds = (outlines: readonly ZoneOutline[], point: Point): boolean =>
  outlines.filter((outline) => isInsidePolygon(point, outline)).length % 2 === 1;

/** Up to 25 nodes in three groups, at least 50 pixels apart. */
const anySites = fc
  .array(
    fc.record({
      group: fc.integer({ min: 0, max: 2 }),
      x: fc.integer({ min: -25, max: 25 }),
      y: fc.integer({ min: -25, max: 25 }),
    }),
    { minLength: 2, maxLength: 25 },
  )
  .chain((drawn) =>
    fc
      .shuffledSubarray(
        Array.from({ length: 50 }, (_, place) => place),
        { minLength: drawn.length, maxLength: drawn.length },
      )
      .map((squares) =>
        drawn.map(({ group, x, y }, place) => {
          const square = squares[place] ?? 0;
          return site(50 + (square % 10) * 100 + x, 50 + Math.floor(square / 10) * 100 + y, group);
        }),
      ),
  );

describe('the zones of the groups', () => {
  it('are the whole stage for one group, with no boundary', () => {
    const { outlines, boundaries } = growZones([site(200, 100, 0), site(800, 400, 0)], size);
    expect(boundaries).toEqual([]);
    expect(outlines.get(0)).toHaveLength(1);
    expect(polygonArea(outlines.get(0)![0]!)).toBeCloseTo(500_000);
  });

  it('meet halfway between two nodes', () => {
    const { boundaries } = growZones([site(300, 250, 0), site(700, 250, 1)], size);
    expect(boundaries).toHaveLength(1);
    expect(boundaries[0]!.groups).toEqual([0, 1]);
    for (const { x } of boundaries[0]!.line)
      expect(Math.abs(x - 500)).toBeLessThanOrEqual(GRID_CELL_SIZE);
    const ys = boundaries[0]!.line.map(({ y }) => y);
    expect(Math.min(...ys)).toBe(0);
    expect(Math.max(...ys)).toBe(500);
  });

  it('surround an isolated node in the middle of the others', () => {
    const around = [site(500, 60, 0), site(900, 250, 0), site(500, 440, 0), site(100, 250, 0)];
    const { outlines, boundaries } = growZones([...around, site(500, 250, 1)], size);
    expect(boundaries).toHaveLength(1);
    const { line } = boundaries[0]!;
    expect(distance(line[0]!, line.at(-1)!)).toBeLessThan(0.01);
    expect(holds(outlines.get(1)!, { x: 500, y: 250 })).toBe(true);
    expect(holds(outlines.get(0)!, { x: 500, y: 250 })).toBe(false);
  });

  it('are one piece each, although two nodes of a group lie on opposite sides of the other', () => {
    const sites = [site(200, 250, 0), site(800, 250, 0), site(500, 100, 1), site(500, 400, 1)];
    expect(growZones(sites, size).boundaries).toHaveLength(1);
  });

  it('meet in one corner between three groups', () => {
    const { boundaries } = growZones(
      [site(200, 250, 0), site(800, 100, 1), site(800, 400, 2)],
      size,
    );
    expect(boundaries.map(({ groups }) => groups).sort()).toEqual([
      [0, 1],
      [0, 2],
      [1, 2],
    ]);
    const ends = boundaries.map(({ line }) => [line[0]!, line.at(-1)!]);
    const meeting = ends[0]!.find((end) =>
      ends.slice(1).every((others) => others.some((other) => distance(end, other) < 1)),
    );
    expect(meeting).toBeDefined();
  });

  it('hold every node of their own group and no other, and cover the stage once', () => {
    fc.assert(
      fc.property(anySites, (sites) => {
        const { outlines } = growZones(sites, size);
        for (const { point, group } of sites) {
          for (const [other, loops] of outlines) {
            expect(holds(loops, point)).toBe(other === group);
          }
        }
        for (let x = 13; x < size.width; x += 97) {
          for (let y = 11; y < size.height; y += 83) {
            const owners = [...outlines.values()].filter((loops) => holds(loops, { x, y }));
            expect(owners.length).toBe(1);
          }
        }
      }),
      { numRuns: 12, seed: 1 },
    );
  });

  it('assign a point exactly halfway between two nodes to one of them', () => {
    const sites = [site(561, 51, 2), site(167, 365, 0), site(859, 152, 1), site(772, 61, 2)];
    const { outlines } = growZones(sites, size);
    const halfWay = { x: 207, y: 11 };
    expect([...outlines.values()].filter((loops) => holds(loops, halfWay))).toHaveLength(1);
  });

  it('have a boundary on every straight line from one group to another', () => {
    fc.assert(
      fc.property(anySites, (sites) => {
        const { boundaries } = growZones(sites, size);
        for (const from of sites) {
          for (const to of sites) {
            const share = laneFractionAtBoundary(straight(from.point, to.point), boundaries);
            if (from.group !== to.group) expect(share).not.toBeNull();
          }
        }
      }),
      { numRuns: 12, seed: 1 },
    );
  });
});

describe('laneFractionAtBoundary', () => {
  const line = [0, 500].map((y) => ({ x: 500, y }));
  const boundaries = [{ groups: [0, 1] as const, line }];
  it('returns the position of the first boundary', () => {
    expect(
      laneFractionAtBoundary(straight({ x: 300, y: 250 }, { x: 700, y: 250 }), boundaries),
    ).toBeCloseTo(0.5);
    expect(
      laneFractionAtBoundary(straight({ x: 400, y: 250 }, { x: 900, y: 250 }), boundaries),
    ).toBeCloseTo(0.2);
  });
  it('is null for a lane that crosses none', () => {
    expect(
      laneFractionAtBoundary(straight({ x: 10, y: 10 }, { x: 400, y: 250 }), boundaries),
    ).toBeNull();
  });
});

import { expect, it } from 'vitest';
import { metricsForAvailableRoom } from './crowded-metrics.ts';
import type { Point } from './geometry.ts';
import { nodeMetrics } from './node-metrics.ts';

const metrics = nodeMetrics('small', 22);

const widthsOf = (points: Readonly<Record<string, Point>>) => {
  const crowded = metricsForAvailableRoom({
    metrics,
    clients: new Map(),
    size: { width: 400, height: 300 },
    points: new Map(Object.entries(points)),
  });
  return Object.keys(points).map((id) => 2 * (crowded.get(id) ?? metrics).box.right);
};

it('shows as much of every log as the stage has room for', () => {
  expect(widthsOf({ n1: { x: 50, y: 50 }, n2: { x: 140, y: 50 }, n3: { x: 50, y: 150 } })).toEqual([
    76, 76, 76,
  ]);
});

it('shows less of two logs that would touch, and of one that would reach another disc', () => {
  expect(widthsOf({ n1: { x: 50, y: 50 }, n2: { x: 127, y: 60 }, n3: { x: 50, y: 150 } })).toEqual([
    71, 71, 76,
  ]);
  expect(widthsOf({ n1: { x: 50, y: 50 }, n2: { x: 110, y: 90 } })).toEqual([46, 76]);
});

it('always leaves room for one chip', () => {
  expect(widthsOf({ n1: { x: 50, y: 50 }, n2: { x: 52, y: 52 } })).toEqual([44, 44]);
});

it('gives the labels below a small disc the available room', () => {
  const marked = nodeMetrics('marked', 18);
  const crowded = metricsForAvailableRoom({
    metrics: marked,
    clients: new Map(),
    size: { width: 400, height: 300 },
    points: new Map([
      ['n1', { x: 200, y: 50 }],
      ['n2', { x: 30, y: 150 }],
      ['n3', { x: 100, y: 150 }],
    ]),
  });
  const widthOf = (id: string) => 2 * (crowded.get(id) ?? marked).box.right;
  expect(widthOf('n1')).toBeGreaterThan(90);
  expect(widthOf('n2')).toBe(52);
  expect(widthOf('n3')).toBeLessThan(70);
});

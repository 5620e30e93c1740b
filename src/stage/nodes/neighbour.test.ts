import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nodeInArrowKeyDirection } from './neighbour.ts';

const points = new Map([
  ['n1', { x: 500, y: 100 }],
  ['n2', { x: 800, y: 250 }],
  ['n3', { x: 700, y: 420 }],
  ['n4', { x: 300, y: 420 }],
  ['n5', { x: 200, y: 250 }],
]);

describe('arrow keys between nodes', () => {
  it('lead to the nearest node in that direction', () => {
    expect(nodeInArrowKeyDirection(points, 'n1', 'ArrowRight')).toBe('n2');
    expect(nodeInArrowKeyDirection(points, 'n1', 'ArrowLeft')).toBe('n5');
    expect(nodeInArrowKeyDirection(points, 'n2', 'ArrowDown')).toBe('n3');
    expect(nodeInArrowKeyDirection(points, 'n4', 'ArrowRight')).toBe('n3');
    expect(nodeInArrowKeyDirection(points, 'n4', 'ArrowUp')).toBe('n5');
  });

  it('lead nowhere at the edge and for other keys', () => {
    expect(nodeInArrowKeyDirection(points, 'n1', 'ArrowUp')).toBeNull();
    expect(nodeInArrowKeyDirection(points, 'n1', 'Enter')).toBeNull();
  });

  it('reach every node from every other, wherever they stand', () => {
    const places = fc.array(fc.record({ x: fc.nat(900), y: fc.nat(400) }), { maxLength: 9 });
    fc.assert(
      fc.property(places, (all) => {
        const points = new Map(all.map((point, index) => [`n${index}`, point]));
        for (const start of points.keys()) {
          const reached = new Set([start]);
          for (const id of reached) {
            for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
              const next = nodeInArrowKeyDirection(points, id, key);
              if (next !== null) reached.add(next);
            }
          }
          expect(reached.size).toBe(points.size);
        }
      }),
      { seed: 1 },
    );
  });
});

import { describe, expect, it } from 'vitest';
import { labelledLanes, lifelinePositionsFor, lifelineWidths } from './lanes.ts';

const names = (count: number) => Array.from({ length: count }, (_, place) => `n${place + 1}`);

describe('lanes', () => {
  it('share the height evenly, in order', () => {
    const { yOf } = lifelinePositionsFor(names(5), 170);
    expect(names(5).map(yOf)).toEqual([10, 48, 85, 123, 160]);
    expect(yOf('n6')).toBeNull();
  });

  it('stay together in the middle when there is more room than they need', () => {
    const { yOf } = lifelinePositionsFor(names(3), 300);
    expect(names(3).map(yOf)).toEqual([106, 150, 194]);
    expect(lifelinePositionsFor(names(1), 100).yOf('n1')).toBe(50);
  });

  it('get thinner as they get closer, and are always thicker for a leader', () => {
    for (const gap of [4, 8, 20, 44]) {
      const { lives, leads } = lifelineWidths(gap);
      expect(leads).toBeGreaterThan(lives);
      expect(leads).toBeLessThan(Math.max(gap, 3.5));
    }
  });

  it('are all labelled until they are too close together', () => {
    expect(labelledLanes(lifelinePositionsFor(names(9), 180))).toHaveLength(9);
    expect(labelledLanes(lifelinePositionsFor(names(25), 180))).toHaveLength(9);
  });
});

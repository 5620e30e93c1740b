import { expect, it } from 'vitest';
import { layoutRing } from './ring.ts';

const points = [0, 11, 22, 25, 36, 47, 50, 54, 61].map((position) => ({
  position,
  text: `${position}`,
  caption: 'n1',
}));

it.each([115, 130, 160, 200, 400])(
  'fits a ring into a height of %i, with its points apart',
  (height) => {
    const layout = layoutRing(
      { kind: 'ring', size: 64, points, arrows: [] },
      { width: 430, height },
    );
    expect(layout.width).toBe(430);
    expect(layout.height).toBeLessThanOrEqual(height);
    const boxes = layout.shapes.filter(({ kind, lines }) => kind === 'box' && lines[0]?.text);
    expect(boxes).toHaveLength(points.length);
    for (const one of boxes)
      expect(boxes.filter(({ x, y }) => Math.hypot(x - one.x, y - one.y) < one.width)).toEqual([
        one,
      ]);
  },
);

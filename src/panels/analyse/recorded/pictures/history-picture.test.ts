import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readHistory } from '../../../../check/recorded/read-history.ts';
import { checkTypedHistory } from '../judge-recorded.ts';
import { historyPicture } from './history-picture.ts';

const draw = (text: string) => {
  const read = readHistory(text, null);
  const { sections } = historyPicture('', read, checkTypedHistory(read).linearizable).layOut({
    width: 800,
  });
  const boxes = sections[0].shapes.filter(({ kind }) => kind === 'box');
  return { bars: boxes.filter(({ tip }) => tip), points: boxes.filter(({ tip }) => !tip) };
};

it.each([
  'P1: W(x)1 [0, 100]\nP2: R(x)1 [20, 40]\nP3: R(x)0 [10, 30]',
  'process,op,start,end\nP1,W(x)1,0 s,1 s\nP2,R(x)1,200 ms,400 ms\nP3,R(x)0,0.1 s,0.3 s',
  'process,op,start,duration\nP1,W(x)1,1700000000000000000,10\nP2,R(x)1,1700000000000000002,2\nP3,R(x)0,1700000000000000001,2',
])('draws %j to scale', (text) => {
  const [whole, ...others] = draw(text).bars;
  const percent = (x: number) => Math.round(50 + (100 * (x - whole.x)) / whole.width);
  expect(others.flatMap(({ width, x }) => [x - width / 2, x + width / 2].map(percent))).toEqual([
    20, 40, 10, 30,
  ]);
});

it('keeps the processes in the order of the text, and marks the operations that cannot be ordered', () => {
  const { bars, points } = draw('P1:         R(x)0 W(y)1\nP2: [W(x)1]');
  expect(bars.map(({ tip }) => tip)).toEqual(['P1 ✗ R(x)0.', 'P1 W(y)1.', 'P2 ✗ W(x)1.']);
  expect(points).toEqual([]);
});

it('puts each point on its operation, in an order that explains every read', () => {
  const operation = fc.tuple(
    fc.constantFrom('W', 'R'),
    fc.constantFrom('x', 'y'),
    fc.nat(5),
    fc.nat(5),
  );
  fc.assert(
    fc.property(fc.array(operation, { minLength: 2, maxLength: 7 }), (operations) => {
      // A history without a read is unjudged.
      fc.pre(operations.some(([kind]) => kind === 'R'));
      const [written, replayed] = [
        { x: '0', y: '0' },
        { x: '0', y: '0' },
      ];
      const lines = operations.map(([kind, key, before, after], index) => {
        if (kind === 'W') written[key] = `${index + 1}`;
        return `P${index}: ${kind}(${key})${written[key]} [${5 + index - before}, ${5 + index + after}]`;
      });
      const { bars, points } = draw(lines.join('\n'));
      expect(points).toHaveLength(operations.length);
      expect(points).toEqual(points.toSorted((a, b) => a.x - b.x));
      for (const point of points) {
        const { tip, width, x } = bars.find(({ y }) => y === point.y);
        expect(Math.abs(point.x - x)).toBeLessThan(width / 2 + 0.01);
        const [, kind, key, value] = /(\w)\((\w)\)(\d)/.exec(tip);
        if (kind === 'W') replayed[key] = value;
        expect(value).toBe(replayed[key]);
      }
    }),
  );
});

import { expect, it } from 'vitest';
import { CARD_SIZES, clientPlacement } from '../layout/client-placement.ts';
import { nodeMetrics } from '../layout/node-metrics.ts';
import { fitRoleLine } from './role-line.ts';

const LAYOUT = {
  size: { width: 390, height: 400 },
  metrics: nodeMetrics('compact', 30),
  points: new Map([['n1', { x: 195, y: 120 }]]),
  rowSlots: new Map([['n1', { side: 'above', width: 170 }]]),
  clients: new Map(),
};
const CARD = clientPlacement({ x: 330, y: 130 }, CARD_SIZES[2]);

it('gives a region a second line where that is free', () => {
  expect(fitRoleLine(LAYOUT, 'n1', 'Master', 'Virginia').secondLine).toBe('Virginia');
});

it.each([
  [
    'a card',
    { points: new Map(LAYOUT.points).set('c2', CARD.point), clients: new Map([['c2', CARD]]) },
  ],
  ['a partition’s line', { reserved: [{ left: 0, right: 390, top: 100, bottom: 114 }] }],
])('keeps a region off %s', (_, obstacle) => {
  const lineOf = (role) => fitRoleLine({ ...LAYOUT, ...obstacle }, 'n1', role, 'Virginia');
  expect(lineOf('Master')).toMatchObject({ suffix: ', Virginia', secondLine: '' });
  expect(lineOf('Leader (stale)')).toMatchObject({ suffix: '', secondLine: '' });
});

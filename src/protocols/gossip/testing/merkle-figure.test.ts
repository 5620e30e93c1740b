import { expect, it } from 'vitest';
import { figureInput } from '../../../kit/figures/input.ts';
import { Run } from '../../../sim/run/run.ts';
import { gossip } from '../index.ts';
import { figures } from '../teaching/figure.ts';

it.each([
  [0, 'n1 and n2', []],
  [116, 'n1 and n3', ['root']],
  [160, 'n1 and n3', ['root', '0', '00', '001', '0010']],
  [400, 'and n4', []],
])('marks the differences that the Merkle story has found at %d ms', (atMillis, pair, found) => {
  const run = Run.start(gossip, gossip.scenarios.find(({ id }) => id === 'merkle').scenario);
  run.advanceTo(atMillis * 1_000);
  const [{ diagrams, subtitle }, curve] = figures(figureInput(run));
  const filled = diagrams[0].vertices.filter(({ style }) => style === 'filled');
  expect(subtitle).toContain(pair);
  expect(filled.map(({ id }) => id)).toEqual(found);
  expect(curve.diagrams).toEqual([]);
});

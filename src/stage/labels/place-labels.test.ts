import { expect, it } from 'vitest';
import { boxesOverlap } from '../layout/geometry.ts';
import { pillBox } from './pill-box.ts';
import { placeLabels } from './place-labels.ts';

const stage = { width: 400, height: 400 };
const request = (from, text, y = 200) => ({
  from,
  text,
  lane: { start: { x: 100, y }, control: { x: 200, y }, end: { x: 300, y }, degrees: 0 },
});

it('labels a broadcast once, and its replies once', () => {
  expect(
    placeLabels([request('n1', 'PREPARE'), request('n1', 'PREPARE', 300)], [], stage).size,
  ).toBe(1);
  expect(placeLabels([request('n2', 'ACK'), request('n3', 'ACK', 300)], [], stage).size).toBe(1);
});

it('shows conflicting values on a crowded lane without overlap', () => {
  const requests = [
    request('n3', 'PREPARE x=3'),
    request('n4', 'PREPARE x=3'),
    request('n2', 'PREPARE x=2'),
  ];
  const placed = [...placeLabels(requests, [], stage)];
  expect(placed.map(([{ text }]) => text)).toEqual(['PREPARE x=3', 'PREPARE x=2']);
  expect(boxesOverlap(...placed.map(([{ text }, centre]) => pillBox(centre, text)))).toBe(false);
});

it('labels two broadcasts of one sender on different arrows', () => {
  const requests = ['ACCEPT', 'ACCEPTED'].flatMap((text) =>
    [100, 300].map((y) => request('n1', text, y)),
  );
  expect([...placeLabels(requests, [], stage).values()].map(({ y }) => y)).toEqual([100, 300]);
});

it('omits a label rather than cover a node', () => {
  expect(
    placeLabels([request('n1', 'ACK')], [{ left: 0, top: 0, right: 400, bottom: 400 }], stage).size,
  ).toBe(0);
});

import { expect, it } from 'vitest';
import { boxAround, boxesOverlap, segmentMeetsBox } from '../layout/geometry.ts';
import { encloseMembers } from './outline.ts';
import { placeQuorumLabel } from './place-label.ts';

const outlines = encloseMembers([{ x: 300, y: 300 }], [], 36, 13);

const placeAmong = (taken) =>
  placeQuorumLabel([{ kind: 'title', text: 'Elected n2' }], outlines, {
    size: { width: 600, height: 600 },
    taken,
    reserved: [],
    rivals: [],
    traffic: [],
    links: [],
    strokes: [],
    borders: [],
  });

it('keeps a label from continuing nearby text, and its tie from crossing it', () => {
  const disc = boxAround({ x: 300, y: 300 }, 36, 36);
  for (let x = 180; x <= 420; x += 20)
    for (let y = 200; y <= 400; y += 10) {
      const text = boxAround({ x, y }, 40, 9);
      const { box, tie } = placeAmong([disc, text]);
      expect(boxesOverlap(box, boxAround({ x, y }, 40, 19)), `${x}, ${y}`).toBe(false);
      expect(segmentMeetsBox(...tie, text), `${x}, ${y}`).toBe(false);
    }
});

import { describe, expect, it } from 'vitest';
import { boxAround, type Point, type Size } from '../layout/geometry.ts';
import type { SideStatus } from '../stage-view.ts';
import { growZones } from './grow-zones.ts';
import { placeZoneLabels } from './zone-labels.ts';

const size = { width: 800, height: 400 };
const sideStatus = (sentence: string, brief: string, able: boolean): SideStatus => ({
  part: { servers: [], clients: [] },
  sentence,
  brief,
  able,
});
const able = sideStatus('3 of 5: can elect and commit', '3 of 5: a quorum', true);
const unable = sideStatus('2 of 5: can do neither', '2 of 5: no quorum', false);
const nothing = { boxes: [], links: [] };
const zonesAround = (nodes: readonly { point: Point; group: number }[], stage: Size) =>
  growZones(
    nodes.map((node) => ({
      ...node,
      body: boxAround(node.point, 9, 9),
      box: boxAround(node.point, 9, 9),
    })),
    stage,
  );
const halves = zonesAround(
  [
    { point: { x: 200, y: 200 }, group: 0 },
    { point: { x: 600, y: 200 }, group: 1 },
  ],
  size,
);

describe('zone labels', () => {
  it('describe each side’s availability in its own zone', () => {
    const [left, right] = placeZoneLabels([able, unable], halves, nothing, size);
    expect(left).toMatchObject({ lines: [able.sentence], box: { left: 14 } });
    expect(left!.box.right).toBeLessThan(400);
    expect(right!.lines).toEqual([unable.sentence]);
    expect(right!.box.left).toBeGreaterThan(400);
    expect(right!.box.right).toBeCloseTo(786);
  });

  it('use one font size for all sides', () => {
    const strips = zonesAround(
      [
        { point: { x: 110, y: 200 }, group: 0 },
        { point: { x: 330, y: 200 }, group: 1 },
      ],
      { width: 560, height: 400 },
    );
    const sizes = [able, unable].map(
      (part) =>
        placeZoneLabels([part, part], strips, nothing, { width: 560, height: 400 })[0]?.type,
    );
    expect(new Set(sizes).size).toBe(2);
    const labels = placeZoneLabels([able, unable], strips, nothing, { width: 560, height: 400 });
    expect(new Set(labels.map((label) => label?.type)).size).toBe(1);
  });

  it('are omitted while the zones are unknown', () => {
    expect(placeZoneLabels([able, unable], null, nothing, size)).toEqual([null, null]);
  });

  it('use two lines if one does not fit', () => {
    const onGround = (width: number, sentence: string) =>
      placeZoneLabels([sideStatus(sentence, sentence, false)], null, nothing, {
        width,
        height: 400,
      })[0]?.lines;
    expect(onGround(150, unable.sentence)).toEqual(['2 of 5:', 'can do neither']);
    expect(onGround(230, '8 of 16: takes writes and agrees within itself')).toEqual([
      '8 of 16: takes writes',
      'and agrees within itself',
    ]);
  });

  it('use the short form on all sides if there is too little room', () => {
    const narrow = { width: 200, height: 400 };
    const strips = zonesAround(
      [
        { point: { x: 50, y: 200 }, group: 0 },
        { point: { x: 150, y: 200 }, group: 1 },
      ],
      narrow,
    );
    const labels = placeZoneLabels([able, unable], strips, nothing, narrow);
    expect(labels.map((label) => label?.lines)).toEqual([
      ['3 of 5:', 'a quorum'],
      ['2 of 5:', 'no quorum'],
    ]);
    expect(labels[0]?.sentence).toBe(able.sentence);
    const full = [{ left: 0, top: 0, right: 300, bottom: 400 }];
    expect(placeZoneLabels([able, unable], strips, { boxes: full, links: [] }, narrow)).toEqual([
      null,
      null,
    ]);
  });

  it('avoid links, and are shortened rather than cover them', () => {
    const across = (y: number) =>
      [
        { x: 0, y },
        { x: 800, y },
      ] as const;
    const [first] = placeZoneLabels(
      [able, unable],
      halves,
      { boxes: [], links: [across(370)] },
      size,
    );
    expect(first!.lines).toEqual([able.sentence]);
    expect(first!.box.bottom).toBeLessThan(370);
    // Links that leave room only at the edge: 130 wide, and as high as the stage.
    const down = [140, 200, 260, 320, 480, 540, 600, 660].map(
      (x) =>
        [
          { x, y: 0 },
          { x, y: 400 },
        ] as const,
    );
    const [left, right] = placeZoneLabels([able, unable], halves, { boxes: [], links: down }, size);
    expect(left!.lines).toEqual(['3 of 5:', 'a quorum']);
    expect(left!.box.right).toBeLessThan(140);
    expect(right!.box.left).toBeGreaterThan(660);
    // If links are everywhere, the short label is drawn over them.
    const dense = Array.from({ length: 80 }, (_, place) => across(place * 5));
    const over = placeZoneLabels([able, unable], halves, { boxes: [], links: dense }, size);
    expect(over.map((label) => label?.lines)).toEqual([[able.brief], [unable.brief]]);
  });

  it('are omitted for an unpartitioned cluster unless it is unavailable', () => {
    expect(placeZoneLabels([able], null, nothing, size)).toEqual([null]);
    expect(placeZoneLabels([unable], null, nothing, size)[0]?.lines).toEqual([unable.sentence]);
  });
});

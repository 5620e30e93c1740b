import { describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { raft } from '../../protocols/raft/index.ts';
import { draw, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { distance, distanceToSegment, isInsidePolygon } from '../layout/geometry.ts';
import { withGridPositions } from '../layout/grid-positions.ts';
import type { StageLayout } from '../layout/layout.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { encloseMembers, polygonEdgesOf } from './outline.ts';
import { outlinesAroundServers } from './place-quorums.ts';

const SIZES = [2, 3, 4, 5, 6, 7];
const serversOf = (count: number) => Array.from({ length: count }, (_, index) => `n${index + 1}`);

const layoutOf = (
  nodes: number,
  screen: (typeof STORY_STAGE_SIZES)[number],
  positions = {},
): StageLayout => {
  const run = Run.start(raft, {
    ...freePlayOf(raft).scenario,
    nodes,
    clients: [{}],
    script: [],
    positions,
  });
  return layOutRunAsPage(run, new StageViewModelBuilder().build(run), screen).layout;
};

const subsetsOf = (servers: readonly string[]) =>
  Array.from({ length: 2 ** servers.length - 1 }, (_, bits) =>
    servers.filter((_, index) => (bits + 1) & (1 << index)),
  );

/** Lists the servers whose discs are not wholly on the right side of a subset's shape. */
const faultsOf = (layout: StageLayout, servers: readonly string[]): readonly string[] =>
  subsetsOf(servers).flatMap((members, index) => {
    const { metrics, points } = layout;
    const outlines = outlinesAroundServers(layout, members, index % 3 === 0);
    const touchesMember = (id: string) =>
      !members.includes(id) &&
      members.some((each) => distance(points.get(each), points.get(id)) < 2 * metrics.radius + 2);
    if (outlines === null) return servers.some(touchesMember) ? [] : [`${members} has no shape`];
    return servers
      .filter((id) => {
        const point = points.get(id);
        const clear = outlines.filter((outline) =>
          polygonEdgesOf(outline).every(
            (edge) => distanceToSegment(point, ...edge) >= metrics.radius,
          ),
        );
        const isInside = clear.some((outline) => isInsidePolygon(point, outline));
        return members.includes(id) ? !isInside : isInside || clear.length < outlines.length;
      })
      .map((id) => `${id} with ${members} of ${servers.length}`);
  });

describe.each(STORY_STAGE_SIZES)(
  'on $name, the shape of every subset encloses it and no other server',
  (screen) => {
    const scatter = (id: string) =>
      [0, 1].map((axis) => (draw(streamKey(1, `${screen.name} ${id}`), axis) >>> 0) / 2 ** 32);
    it.each([
      ['in a ring', () => ({})],
      ['in a grid', (servers) => withGridPositions({}, servers, 3)],
      ['in a chain', (servers) => withGridPositions({}, servers, servers.length)],
      ['in a star', () => ({ n1: [0.5, 0.5] })],
      [
        'after dragging',
        (servers) =>
          Object.fromEntries(servers.map((id) => [id, scatter(`${id} of ${servers.length}`)])),
      ],
    ])('%s', (_, positionsOf) => {
      for (const servers of SIZES.map(serversOf))
        expect(faultsOf(layoutOf(servers.length, screen, positionsOf(servers)), servers)).toEqual(
          [],
        );
    });
  },
);

it.each([3, 5, 7])('draws every subset of a ring of %i as one shape on a laptop', (nodes) => {
  const layout = layoutOf(nodes, STORY_STAGE_SIZES[0]);
  for (const members of subsetsOf(serversOf(nodes)))
    expect(outlinesAroundServers(layout, members, false)).toHaveLength(1);
});

it.each([
  ['bends round a server beside its edge', { x: 150, y: 50 }, 1],
  ['bends to the other side too', { x: 150, y: -50 }, 1],
  ['rings each member if a server bars the way', { x: 70, y: 0 }, 2],
  ['gives up if a server covers a member', { x: 20, y: 0 }, undefined],
])('%s', (_, other, count) => {
  expect(
    encloseMembers(
      [
        { x: 0, y: 0 },
        { x: 300, y: 0 },
      ],
      [other],
      30,
      10,
    )?.length,
  ).toBe(count);
});

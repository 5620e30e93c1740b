import { expect, it } from 'vitest';
import { isInsidePolygon } from '../layout/geometry.ts';
import { layoutStage } from '../layout/layout.ts';
import { planStage } from '../layout/stage-plan.ts';
import { regionOutline } from './region-outline.ts';

const servers = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const layout = layoutStage(planStage(servers, [], { width: 1_000, height: 500 }, new Map()), {});

it('runs around the nodes of a region and no others', () => {
  const outline = regionOutline(layout, ['n2', 'n3']);
  const within = servers.filter((id) => {
    const point = layout.points.get(id);
    return point !== undefined && isInsidePolygon(point, outline);
  });
  expect(within).toEqual(['n2', 'n3']);
});

it('is empty if none of its nodes is on the stage', () => {
  expect(regionOutline(layout, ['n9'])).toEqual([]);
});

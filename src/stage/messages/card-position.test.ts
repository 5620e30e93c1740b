import { expect, it } from 'vitest';
import { layoutStage } from '../layout/layout.ts';
import { planStage } from '../layout/stage-plan.ts';
import { messageCardPositionAtEdge } from './card-position.ts';

it.each([3, 5, 7, 9])('never covers a message’s receiver among %i servers', (length) => {
  const servers = Array.from({ length }, (_, index) => `n${index + 1}`);
  for (const stageWidth of [700, 900, 1_400]) {
    const layout = layoutStage(
      planStage(servers, ['c1', 'c2'], { width: stageWidth, height: 400 }),
      {},
    );
    for (const from of servers)
      for (const [to, { x }] of layout.points) {
        const { left, width } = messageCardPositionAtEdge({ from, to }, layout, 1);
        expect(Math.max(left - x, x - left - width)).toBeGreaterThanOrEqual(layout.metrics.radius);
      }
  }
});

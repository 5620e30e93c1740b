import { DRAG_MOVES, dragPlayhead } from '../src/tools/bench/drag.ts';
import { TEN_WRITES } from '../src/tools/bench/response.ts';
import { openLink } from './cluster.ts';
import { countRenders } from './count-renders.ts';
import { expect, test } from './fixtures.ts';

/** A move renders about 170 components while the panels are throttled. */
const MAX_COMPONENTS_PER_MOVE = 215;

test('a drag stays within its budget of renders, and the figure is exact once the pointer rests', async ({
  page,
}) => {
  await page.addInitScript(countRenders);
  await page.clock.install();
  await openLink(page, TEN_WRITES);
  await page.getByRole('tab', { name: 'Logs' }).click();
  const figure = page.getByRole('region', { name: 'Figure' });
  await expect(figure).toContainText('x=10');
  // Panels are throttled by the clock, so with real frames the count would depend on the machine.
  await page.clock.pauseAt(Date.now() + 600_000);
  const nextFrame = () => page.clock.runFor(32);
  await page.evaluate(() => Object.assign(window, { renders: 0 }) && null);
  await dragPlayhead(page, nextFrame);
  const perMove = (await page.evaluate(() => window.renders)) / DRAG_MOVES;
  expect(perMove).toBeGreaterThan(10);
  expect.soft(perMove).toBeLessThan(MAX_COMPONENTS_PER_MOVE);

  const box = await page.getByRole('slider', { name: 'Position in the run' }).boundingBox();
  await page.mouse.move(box.x + box.width * 0.1, box.y + box.height / 2);
  await page.clock.runFor(128);
  await expect(figure).not.toContainText('x=1');
  await expect(figure).toContainText('no-op');
});

import type { Locator, Page } from '@playwright/test';
import { choose, openPaused, shownSeconds, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

const centreOf = async (element: Locator): Promise<Point> => {
  const box = await element.boundingBox();
  if (box === null) throw new Error('The element is not visible.');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
};

const mouse = {
  press: (page: Page, { x, y }: Point) => page.mouse.click(x, y),
  async drag(page: Page, from: Point, to: Point) {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
  },
};

const finger: typeof mouse = {
  press: (page, { x, y }) => page.touchscreen.tap(x, y),
  async drag(page, from, to) {
    const input = await page.context().newCDPSession(page);
    await input.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    await input.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
    await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  },
};

for (const hasTouch of [false, true])
  test.describe(hasTouch ? 'with a finger on a phone' : 'with a mouse', () => {
    test.use({
      hasTouch,
      viewport: hasTouch ? { width: 390, height: 664 } : { width: 1366, height: 768 },
    });
    const { drag, press } = hasTouch ? finger : mouse;

    test('Back stays in place, Undo reverses Start again, and a mark can be dragged', async ({
      page,
    }) => {
      await openPaused(page, '#/raft/free-play?t=1');
      await choose(page, 'Partition', /^Put the leader/);
      await buttonOf(page, 'Result').click();
      await expect(buttonOf(page, 'Send to n3')).toBeVisible();
      const back = await centreOf(buttonOf(page, 'Back'));
      for (const caption of ['vote for', 'starts an election']) {
        await press(page, back);
        await expect(captionOf(page)).toContainText(caption);
        expect(await centreOf(buttonOf(page, 'Back'))).toEqual(back);
      }
      if (hasTouch) await choose(page, 'More', 'Start again');
      else await press(page, await centreOf(buttonOf(page, 'Start again')));
      await expect(stageOf(page)).not.toContainText('2 of 5');
      await press(page, await centreOf(buttonOf(page, 'Undo')));
      await expect(captionOf(page)).toContainText('starts an election');
      await buttonOf(page, 'Result').click();
      await expect(buttonOf(page, 'Send to n3')).toBeVisible();
      if (hasTouch) await choose(page, 'Menu', 'Whole run');
      const mark = await centreOf(page.locator('[data-timeline-mark="elected"]').last());
      await drag(page, mark, { x: 1, y: mark.y });
      await expect.poll(() => shownSeconds(page)).toBeLessThan(1);
    });

    test('a new client appears on its side of a drawn line', async ({ page }) => {
      await openPaused(page, '#/primary-backup/free-play?t=1');
      const stage = await stageOf(page).boundingBox();
      const yOf = async (id: string) =>
        (
          await centreOf(
            stageOf(page)
              .getByRole('button', { name: new RegExp(`^(client )?${id}\\b`, 'i') })
              .first(),
          )
        ).y;
      const y = ((await yOf('n1')) + (await yOf('n2'))) / 2;
      const { x = 0, width = 0 } = stage ?? {};
      await drag(page, { x: x + 3, y }, { x: x + width - 3, y });
      for (let writes = 0; writes < 3; writes++) {
        await buttonOf(page, /^Write/).click();
        await page.getByRole('menuitem', { name: 'Write at n2' }).click();
      }
      const side = stageOf(page).locator('[data-side~="n2"]');
      await expect(side).toHaveAttribute('data-side', /c3/);
      await expect(stageOf(page)).not.toHaveAttribute('data-gliding');
      const box = (await side.boundingBox())!;
      const card = await centreOf(stageOf(page).getByRole('button', { name: /^client c3/ }));
      expect(Math.abs(card.x - box.x - box.width / 2)).toBeLessThan(box.width / 2);
      expect(Math.abs(card.y - box.y - box.height / 2)).toBeLessThan(box.height / 2);
    });
  });

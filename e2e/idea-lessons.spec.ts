import { axeViolationsInBothThemes } from './axe.ts';
import { stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

test('the FLP scheduler makes a univalent move, watches its witness and undoes it', async ({
  page,
}) => {
  await page.goto('#/lesson/flp');
  const status = page.getByRole('main').getByRole('status').filter({ hasText: 'still possible' });
  await page.getByRole('button', { name: 'Move for me' }).tap();
  await page.getByRole('button', { name: '0-valent' }).press('Enter');
  await expect(status).toContainText('only 0 is still possible');
  await expect(page.getByRole('button', { name: 'Watch it decide 1' })).toBeHidden();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  await page.getByRole('button', { name: 'Watch it decide 0' }).tap();
  await expect(stageOf(page)).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Watch it decide 0' })).toBeFocused();
  await page.getByRole('button', { name: 'Undo' }).tap();
  await expect(status).toContainText('Both decisions are still possible');
});

test('a history is edited by touch, mouse and keyboard, and judged after each edit', async ({
  page,
}) => {
  await page.goto('#/lesson/consistency-models');
  const linearizable = page.getByRole('button', { name: 'Linearizable' });
  const read = page.getByRole('button', { name: 'c2 read' });
  await read.tap();
  const { x, y } = await read.evaluate((bar) => bar.getBoundingClientRect().toJSON());
  const touch = await page.context().newCDPSession(page);
  await touch.send('Input.dispatchTouchEvent', {
    type: 'touchStart',
    touchPoints: [{ x: x + 35, y: y + 18 }],
  });
  await touch.send('Input.dispatchTouchEvent', {
    type: 'touchMove',
    touchPoints: [{ x: x + 135, y: y + 18 }],
  });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect(read).toHaveAccessibleName(/10 to 15, in conflict/);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  await read.locator('[data-grip=start]').hover();
  await page.mouse.down();
  await page.mouse.move(0, y, { steps: 3 });
  await page.mouse.up();
  await expect(read).toHaveAccessibleName(/ 0 to 15$/);
  await page.getByRole('button', { name: 'Undo' }).click();
  await read.press('ArrowLeft');
  await read.press('Shift+ArrowRight');
  await expect(read).toHaveAccessibleName(/9 to 15$/);
  await page.getByRole('button', { name: 'Add read' }).click();
  await page.getByRole('combobox', { name: 'Value' }).selectOption('∅');
  await expect(linearizable).toContainText(': no');
  await read.last().press('Delete');
  await expect(linearizable).toContainText(': yes');
});

test('the quorum sliders cross the bound and open the failing run', async ({ page }) => {
  await page.goto('#/lesson/quorums');
  const runs = page.getByRole('list', { name: 'Simulated runs' });
  await expect(runs).toContainText('Termination: yes');
  await page.getByRole('slider', { name: 'Servers' }).press('ArrowLeft');
  await expect(runs).toContainText('Termination: no');
  await page.getByRole('radio', { name: 'Byzantine' }).tap();
  await expect(runs).toContainText('Agreement: no');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  const watch = page.getByRole('button', { name: '2 of 4 equivocating' });
  await watch.tap();
  // The chapter's own figures have stages too, so a stage alone does not show that the run has opened.
  await expect(runs).toBeHidden();
  await expect(stageOf(page)).toBeVisible();
  await page.goBack();
  await expect(watch).toBeInViewport();
});

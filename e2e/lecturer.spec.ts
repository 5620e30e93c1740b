import { seriousAxeViolations } from './axe.ts';
import { nextMomentsUntil, nodeOf, openLink, openSetup, stageOf, toldOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('pick a scenario by typing, and follow its captions from moment to moment', async ({
  page,
}) => {
  await openLink(page, '');
  await page.keyboard.press('o');
  const picker = page.getByRole('dialog');
  await picker.getByRole('searchbox').or(picker.getByRole('combobox')).first().fill('figure 8');
  await picker
    .getByText(/Figure 8/)
    .first()
    .click();
  await expect(page.getByRole('button', { name: /Figure 8/ })).toBeVisible();
  const caption = page.getByRole('main').locator('p').first();
  await expect(caption).toContainText('This is Figure 8');
  await nextMomentsUntil(page, caption.filter({ hasNotText: 'This is Figure 8' }));
});

test('type a number of servers, and the cluster has them', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5&open=space-time');
  await openSetup(page);
  await page.getByRole('button', { name: 'Another number' }).click();
  await page.getByRole('textbox', { name: 'Number of servers', exact: true }).fill('9');
  await page.getByRole('button', { name: 'Close Setup' }).click();
  await expect(stageOf(page)).toHaveAccessibleName(/9 servers/);
  await expect(nodeOf(page, 'n9')).toBeVisible();
});

test('move a node, and the link keeps where it stands', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5&open=space-time');
  const box = await nodeOf(page, 'n1').getByRole('button').boundingBox();
  if (box === null) throw new Error('n1 is not drawn.');
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 120, y + 60, { steps: 10 });
  await page.mouse.up();
  await expect.poll(() => page.url()).toContain('/s/2/');
  const moved = await nodeOf(page, 'n1').boundingBox();
  await page.reload();
  await expect(stageOf(page)).toBeVisible();
  await expect
    .poll(async () => Math.round((await nodeOf(page, 'n1').boundingBox())?.x ?? 0))
    .toBe(Math.round(moved?.x ?? -1));
});

for (const [width, height, beside] of [
  [1440, 900, '&open=space-time'],
  [1024, 768, '&open=space-time'],
  // A phone would show that diagram in place of the cluster.
  [390, 664, ''],
] as const) {
  test(`nothing is cut off or scrolls sideways at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, `#/raft/wrong-side?t=1.284${beside}`);
    const overflow = await page.evaluate(() => ({
      sideways: document.documentElement.scrollWidth - window.innerWidth,
      down: document.documentElement.scrollHeight - window.innerHeight,
    }));
    expect(overflow).toEqual({ sideways: 0, down: 0 });
    const stage = await stageOf(page).boundingBox();
    for (const id of ['n1', 'n2', 'n3', 'n4', 'n5', 'c1', 'c2']) {
      const box = await nodeOf(page, id).boundingBox();
      expect(box?.x, id).toBeGreaterThanOrEqual((stage?.x ?? 0) - 1);
      expect((box?.x ?? 0) + (box?.width ?? 0), id).toBeLessThanOrEqual(
        (stage?.x ?? 0) + (stage?.width ?? 0) + 1,
      );
    }
  });
}

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in the ${colorScheme} theme`, () => {
    test.use({ colorScheme });

    test('axe finds nothing serious while something is going on', async ({ page }) => {
      await openLink(page, '#/raft/wrong-side?t=1.284&open=space-time');
      await page.keyboard.type('5\\');
      await expect(page.getByRole('region', { name: 'Inside n5' })).toBeVisible();
      expect(await seriousAxeViolations(page)).toEqual([]);
    });
  });
}

test('all by keyboard: kill, watch, write, pause, cut off, heal, share', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5&open=space-time');
  await page.keyboard.type('\\3');
  await page.keyboard.press('k');
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/down/);
  const leader = stageOf(page).getByRole('button', { name: /^n[1245], leader, term 2, up/ });
  await nextMomentsUntil(page, leader);
  const id = ((await leader.getAttribute('aria-label')) ?? '').slice(0, 2);
  await page.keyboard.press(id.slice(1));
  await page.keyboard.press('Shift+W');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toBeVisible();
  await dialog.getByLabel('Key').fill('z');
  await dialog.getByLabel('Value').fill('42');
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await nextMomentsUntil(
    page,
    page.getByRole('region', { name: 'Events', exact: true }).getByText(/z=42/).first(),
  );
  await page.keyboard.press('Shift+P');
  await expect(toldOf(page, id)).toHaveAccessibleName(/paused/);
  await page.keyboard.press('Shift+P');
  await page.keyboard.press('i');
  await expect(stageOf(page)).toContainText(/of 5/);
  await page.keyboard.press('h');
  await expect(stageOf(page)).not.toContainText(/of 5: can/);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toContainText('Play or pause');
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect(page.getByRole('dialog', { name: /Share/ })).toBeVisible();
});

test('the setup line leads to the switches of the rules', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5&open=space-time');
  await page.getByRole('button', { name: 'All rules on' }).click();
  await expect(page.getByRole('heading', { name: /^Switch off a rule/ })).toBeInViewport();
});

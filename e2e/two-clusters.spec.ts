import type { Locator, Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { openPaused, shared, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const press = (where: Page | Locator, name: string | RegExp): Promise<void> =>
  where.getByRole('button', { name }).first().click();
const row = (page: Page, name: RegExp): Locator => page.getByRole('row', { name });

test('a second cluster repeats the actions, survives a reload and closes @gate', async ({
  page,
}) => {
  await openPaused(page, '#/raft/free-play?t=1.5');
  await press(page.getByRole('toolbar'), /^Write/);
  await press(page, 'Compare with…');
  await press(page, /^Multi-master/);
  await expect(stageOf(page)).toHaveCount(2);
  await press(page, /^Result$/);
  await expect(row(page, /c1 writes 1/).getByText('Saved')).toHaveCount(2);
  await press(page, 'Crash leader');
  await expect(row(page, /n1 crashes/)).toBeVisible();
  // The address follows a moment later.
  const { hash } = await shared(page);
  await expect.poll(() => page.url()).toContain(hash.split('?')[0]);
  await page.reload();
  await expect(page.getByRole('button', { name: /^n\d+, .*down/ })).toHaveCount(2);
  await press(page, 'Close the second cluster');
  await expect(stageOf(page)).toHaveCount(1);
  await press(page, /^Undo/);
  await expect(stageOf(page)).toHaveCount(2);
});

test('a prepared pair keeps its table in Present and on a phone', async ({ page }) => {
  await page.goto('./#/pair/who-answers?t=4.2');
  await expect(page.getByRole('region', { name: 'Story' })).toContainText(
    'Multi-master returns milk, which is stale:',
  );
  await expect(stageOf(page)).toHaveCount(2);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await press(page, 'No (allowed)');
  await expect(page.getByRole('dialog')).toContainText('does not guarantee');
  await page.keyboard.press('Escape');
  await press(page, 'Present');
  await expect(row(page, /c1 reads x/)).toBeHidden();
  await press(page, /^Both$/);
  await expect(row(page, /c1 reads x/)).toBeInViewport();
  await press(page, /^Exit/);
  await page.setViewportSize({ width: 390, height: 664 });
  await page.getByRole('tab', { name: 'Multi-master' }).click();
  await expect(stageOf(page)).toHaveCount(1);
  await expect(row(page, /c1 reads x/)).toBeInViewport();
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a card and a server’s menu on the second stage act on both clusters', async ({ page }) => {
  await openPaused(page, '#/multi-master/free-play?t=1.5');
  await press(page, 'Compare with…');
  await press(page, /^Raft/);
  const second = page.locator('[data-cluster=second]');
  await expect(stageOf(page)).toHaveCount(2);
  await page.getByRole('toolbar').getByRole('textbox').fill('x=jam');
  await second.locator('[data-node=c2] [role=button]').first().press('Enter');
  await press(page.getByRole('toolbar', { name: /^Actions for/ }), /^Write/);
  await press(page, /^Result$/);
  await expect(row(page, /c2 writes jam/).getByText('Saved')).toHaveCount(2);
  await second.locator('[data-node=n2] [role=button]').first().press('Enter');
  await press(page.getByRole('toolbar', { name: /^Actions for/ }), /^Crash/);
  await expect(page.getByRole('button', { name: /^n\d+, .*down/ })).toHaveCount(2);
});

for (const [width, height, query] of [
  [1280, 720, '?present'],
  [390, 664, ''],
] as const)
  test(`at ${width} × ${height} a pair shows each setting whole or leaves it to the popover`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./${query}#/pair/sloppy-quorum?t=1`);
    const line = page.locator('[data-cluster=first]').getByRole('button', { name: /^Setup/ });
    await line.hover();
    const overflowing = await line.evaluate((button) =>
      [...button.children].flatMap((item) => {
        const { left, right, top, bottom } = item.getBoundingClientRect();
        const isDrawn = item.contains(document.elementFromPoint(left + 6, (top + bottom) / 2));
        const room = button.getBoundingClientRect();
        return right > room.right || bottom > room.bottom ? [isDrawn] : [];
      }),
    );
    expect(new Set(overflowing)).toEqual(new Set([false]));
    await line.press('Enter');
    await expect(page.getByRole('region', { name: /^Setup of/ })).toContainText('Client timeout');
  });

test('a row shows both waits, and opens a cluster alone at its request', async ({ page }) => {
  await page.goto('./#/pair/who-answers?t=4.2');
  await press(page, 'c1 writes tea');
  await expect(page.getByRole('group', { name: /^The wait in/ })).toContainText([
    /4 message delays/,
    /2 message delays/,
  ]);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'c1 writes tea' })).toBeFocused();
  await press(row(page, /c1 reads x/), 'Open Multi-master alone');
  await expect(stageOf(page)).toHaveCount(1);
  await expect(page.getByRole('button', { name: /^Why\?/ }).first()).toBeVisible();
});

test('a presented pair keeps its answer back, takes its repair and ends on its whole table', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./?present#/pair/who-was-told?t=1.8');
  const caption = page.locator('[aria-label="Story"] p[aria-busy="false"]');
  const next = async (text: string): Promise<void> => {
    await page.keyboard.press('PageDown');
    await expect(caption).toContainText(text);
  };
  const heading = page.locator('[data-cluster=second] svg').getByText('no quorum').first();
  await expect(caption).toContainText('n1 crashes');
  await next('when it reads x?');
  await expect(heading).toBeHidden();
  await next('which is stale');
  await expect(heading).toBeVisible();
  await next('bring milk back?');
  await next('restarts as a backup');
  await next('replies sooner');
  for (const name of [/c1 writes tea/, /n1 restarts/, /Linearizable/])
    await expect(row(page, name)).toBeInViewport({ ratio: 1 });
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.keyboard.press('PageUp');
  await expect(row(page, /n1 restarts/)).toBeHidden();
  await page.keyboard.press('a');
  await expect(row(page, /n1 restarts/)).toBeVisible();
});

import type { Locator, Page } from '@playwright/test';
import { protocols } from '../src/protocols/index.ts';
import { axeViolationsInBothThemes, seriousAxeViolations } from './axe.ts';
import { choose, navigateTo, openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const openLibrary = async (page: Page): Promise<Locator> => {
  await page.keyboard.press('o');
  const library = page.getByRole('dialog', { name: 'Library' });
  await expect(library).toBeVisible();
  return library;
};

test('Back returns to the previous story', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  const library = await openLibrary(page);
  await library.getByRole('button', { name: 'Paxos, single decree' }).click();
  await library.locator('a[data-scenario][href="#/paxos/same-numbers"]').click();
  const title = page.getByRole('button', { name: /Open another story/ });
  await expect(title).toContainText('Paxos');
  await page.goBack();
  await expect(title).toContainText('Raft');
  await expect(page).toHaveURL(/#\/raft\/playground/);
});

for (const [width, height] of [
  [1440, 900],
  [1024, 768],
  [390, 664],
] as const) {
  test(`it is accessible and fits at ${width} x ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, '');
    const library = await openLibrary(page);
    for (const text of ['', 'majority']) {
      await library.getByRole('searchbox').fill(text);
      // Until it has faded in, colours are mixed with what lies below.
      await expect(library).toHaveCSS('opacity', '1');
      expect(await axeViolationsInBothThemes(page)).toEqual([]);
      const wide = await library.evaluate(
        (dialog) =>
          [...dialog.querySelectorAll('*')].filter(
            ({ scrollWidth, clientWidth }) => clientWidth > 1 && scrollWidth > clientWidth + 1,
          ).length,
      );
      expect(wide, 'elements wider than their place').toBe(0);
    }
  });
}

test('a table of rivals leads to a Summary, which has an address and prints one mode’s rules', async ({
  page,
}) => {
  await page.goto('./#/library?page=matrix');
  await expect(page.getByRole('columnheader')).toHaveText([
    'Two-phase commit',
    'Three-phase commit',
    'Paxos Commit',
  ]);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.getByRole('link', { name: 'Replicated logs' }).press('Enter');
  await page.getByRole('columnheader').getByRole('link', { name: 'Raft' }).press('Enter');
  await expect(page.getByRole('heading', { name: 'Summary' })).toBeFocused();
  await page.reload();
  const otherRules = page.getByRole('list', { name: 'Rules of other modes' });
  await expect(otherRules).toBeVisible();
  const sheet = page.getByRole('table', { name: 'Revision sheet' });
  await expect(sheet).toBeInViewport({ ratio: 0.8 });
  await page.emulateMedia({ media: 'print' });
  await expect(sheet).toBeVisible();
  await expect(page.getByRole('list', { name: 'Rules', exact: true })).toBeVisible();
  await expect(otherRules).toBeHidden();
});

test('the widest table of rivals fits a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#/library?page=matrix&section=replicated-stores');
  const box = await page.locator('td[data-column]').last().boundingBox();
  expect(box?.width).toBeGreaterThan(300);
  expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(390);
});

for (const width of [1280, 1024, 768, 390]) {
  test(`the top bar fits and leads to the library and the manual at width ${width}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: width === 390 ? 664 : 768 });
    await openLink(page, '#/raft/figure-8?t=0.43');
    const bar = page.getByRole('banner');
    expect(await bar.evaluate(({ scrollWidth }) => scrollWidth)).toBeLessThanOrEqual(width);
    const press = (name: string): Promise<void> =>
      width < 1024 ? choose(page, 'Menu', name) : navigateTo(page, name);
    await press('Library');
    await expect(page).toHaveURL(/#\/library$/);
    await expect(page.getByRole('region', { name: 'Map of the protocols' })).toBeVisible();
    expect(await bar.evaluate(({ scrollWidth }) => scrollWidth)).toBeLessThanOrEqual(width);
    await press('Help');
    await expect(page).toHaveURL(/#\/help/);
  });
}

test('the library has an address, and opens on six pictures and a map that leads to every protocol', async ({
  page,
}) => {
  await page.goto('./#/library');
  const map = page.getByRole('region', { name: 'Map of the protocols' });
  await expect(map.getByRole('button')).toHaveCount(protocols.length);
  const pictures = page
    .getByRole('region', { name: 'Start with a question' })
    .locator('img:visible');
  await expect(pictures).toHaveCount(6);
  for (const picture of await pictures.all()) {
    await expect(picture).toBeInViewport();
    await expect(picture).not.toHaveJSProperty('naturalWidth', 0);
  }
  const columns = await map
    .getByRole('heading', { level: 4 })
    .evaluateAll((headings) => headings.map((each) => each.getBoundingClientRect().left));
  expect(new Set(columns).size).toBeLessThanOrEqual(4);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await map.getByRole('button', { name: 'Dynamo' }).click();
  await expect(page).toHaveURL(/#\/library\?page=dynamo$/);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Dynamo', exact: true })).toBeVisible();
  await page.goBack();
  await expect(map).toBeVisible();
});

test('Comparisons opens on the pairs and a table, and two protocols open as a pair', async ({
  page,
}) => {
  await page.goto('./#/library');
  await page.getByRole('link', { name: 'Comparisons' }).click();
  const prepared = page.getByRole('region', { name: 'Prepared comparisons' });
  await expect(prepared.getByRole('link')).toHaveCount(6);
  await page.getByRole('combobox', { name: 'Second protocol' }).click();
  await page.getByRole('option', { name: /^Chain replication/ }).click();
  const column = page.getByRole('columnheader', { name: /^Chain replication/ });
  await expect(column).toBeVisible({ timeout: 60_000 });
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Open as a pair' }).click();
  await expect(page.locator('[data-node="n1"].NodeGlyph-node')).toHaveCount(2);
  await page.goBack();
  await expect(page.getByRole('combobox', { name: 'Second protocol' })).toHaveText(/^Chain/);
});

test('comparisons and sweeps are tabs of the library, and search leads to a table of cases', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const current = page.getByRole('navigation', { name: 'Comparisons' }).locator('[aria-current]');
  await page.goto('./#/experiments');
  await expect(current).toHaveText('Sweep a setting');
  await page.getByRole('link', { name: 'Side by side' }).click();
  await expect(current).toHaveText('Side by side');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByRole('searchbox').fill('raft leader crashes after commit');
  await page.getByRole('link', { name: /^Table of cases · Raft.*a server crashes/ }).click();
  await expect(page.getByRole('region', { name: 'What if' })).toBeVisible();
  await expect(page.getByRole('tab', { name: 'Messages' })).toBeInViewport({ ratio: 0.95 });
  const tops = await page
    .getByRole('tab')
    .evaluateAll((tabs) => tabs.map((tab) => tab.getBoundingClientRect().top));
  expect(new Set(tops).size).toBe(1);
});

test('a protocol’s page plays its introduction, shows why a rule is needed and prints its summary', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/library?page=paxos');
  const steps = page.getByRole('list', { name: 'Steps' });
  await expect(steps.getByRole('heading')).toHaveText([
    'Watch',
    'Break it',
    'Read',
    'Practise',
    'Quiz',
  ]);
  const figure = page.getByRole('figure', { name: 'Introduction' });
  await expect(figure.getByRole('button', { name: 'Next' })).toBeInViewport();
  await figure.getByRole('button', { name: 'Next' }).press('Enter');
  await expect(figure).toContainText(/3 of 10/);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.getByRole('button', { name: 'Show why: Adopt an accepted value' }).click();
  await expect(page.getByRole('group', { name: 'Without it' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('region', { name: 'Pseudocode' })).toBeVisible();
  await expect(steps).toBeHidden();
});

test('the first Tab on a protocol’s page skips to its content', async ({ page }) => {
  await page.goto('./#/library?page=raft');
  await expect(page.getByRole('figure', { name: 'Introduction' })).toContainText(/2 of \d/);
  await page.keyboard.press('Tab');
  const skip = page.getByRole('link', { name: 'Skip to Raft' });
  await expect(skip).toBeFocused();
  await expect(skip).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Summary and pseudocode' })).toBeFocused();
  await expect(page).toHaveURL(/page=raft$/);
});

test('on a phone held sideways, causal broadcast’s page shows the vectors that a caption compares', async ({
  page,
}) => {
  await page.setViewportSize({ width: 844, height: 340 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/library?page=causal-broadcast');
  const expectVectors = async (step: string, ...vectors: readonly string[]): Promise<void> => {
    await expect(page.getByText(step, { exact: true })).toBeVisible();
    for (const [index, vector] of vectors.entries())
      await expect(page.locator(`[data-node="n${index + 1}"]`)).toContainText(vector);
  };
  await expectVectors('2 of 9', '[1,0,0]', '[0,0,0]', '[0,0,0]');
  const next = page.getByRole('button', { name: 'Next', exact: true });
  await next.click();
  await expectVectors('3 of 9');
  await next.click();
  await expectVectors('4 of 9', '[1,0,0]', '[1,1,0]', '[0,0,0]');
});

import type { Page } from '@playwright/test';
import { axeViolationsInBothThemes, seriousAxeViolations } from './axe.ts';
import { nodeOf, openLink, openPaused, shownSeconds, stageOf, toldOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

const RAFT = '#/raft/free-play?t=1';
const RAFT_AFTER_WRITE =
  '#/raft/s/2/BTWowxcxbkWpqQoFkDIHEkMmRriiCKUuBDkOScAYbD_BqhcSmDiDBFYz4_Ai1RJ0LWZggSt8iO1pwDAJAAWJVTXQpcAKwBiYnoARUAsA?t=2.1';
const panelOf = (page: Page, name: string) => page.getByRole('region', { name: `Inside ${name}` });
const button = (page: Page, name: string) => page.getByRole('button', { name });
const clickServer = (page: Page, id: string) =>
  nodeOf(page, id).getByText(id, { exact: true }).last().click();

test.use({ viewport: { width: 1366, height: 657 } });

test('one click shows a whole server, which Save-Data loads on demand, and the stage does not move', async ({
  page,
}) => {
  await page.addInitScript(
    `Object.defineProperty(navigator.connection, 'saveData', { value: true })`,
  );
  const scripts: Promise<string>[] = [];
  page.on(
    'response',
    (each) => each.url().endsWith('.js') && scripts.push(each.text().catch(() => '')),
  );
  const isLoaded = async () =>
    (await Promise.all(scripts)).some((text) => text.includes('The step reached the marked lines'));
  await openPaused(page, RAFT);
  const boxes = () =>
    Promise.all([stageOf(page), toldOf(page, 'n1')].map((each) => each.boundingBox()));
  const before = await boxes();
  await waitUntilSettled(page, { includesPrefetch: true });
  expect(await isLoaded()).toBe(false);
  await clickServer(page, 'n3');
  await expect(panelOf(page, 'n3').getByText('Timers')).toBeInViewport({ ratio: 1 });
  expect(await isLoaded()).toBe(true);
  expect(await boxes()).toEqual(before);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await button(page, 'Crash this server').dblclick();
  await expect(panelOf(page, 'n3')).toContainText('lost in the crash');
  await expect(page.getByRole('region', { name: 'Verdicts' })).toBeVisible();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await button(page, 'Restart this server').click();
  await expect(panelOf(page, 'n3')).toContainText('read back');
});

test('a click paints the selection before the panel, also when its code has loaded', async ({
  page,
}) => {
  await openPaused(page, RAFT);
  const panelInFirstFrame = async (id: string) => {
    const watch = await page.evaluateHandle(
      (node) => ({
        seen: new Promise((resolve) => {
          const look = () => {
            if (
              !document.querySelector(
                `[data-node="${node}"]:is([data-selected="true"], :has([data-selected="true"]))`,
              )
            )
              requestAnimationFrame(look);
            else resolve(document.querySelector('[data-inspector]')?.textContent.slice(0, 2));
          };
          look();
        }),
      }),
      id,
    );
    await clickServer(page, id);
    await expect(panelOf(page, id)).toBeVisible();
    return watch.evaluate(({ seen }) => seen);
  };
  expect(await panelInFirstFrame('n3')).toBeUndefined();
  expect(await panelInFirstFrame('n2')).toBe('n3');
  await button(page, 'Close the panel').click();
  expect(await panelInFirstFrame('n1')).toBeUndefined();
});

test('the variables keep their places while the arrows change the step', async ({ page }) => {
  await openPaused(page, `${RAFT}&open=details&node=n3`);
  const step = page.getByRole('region', { name: 'Last step' });
  await expect(step.getByText('log[N].term ≠ currentTerm')).toBeVisible();
  const tops = new Set();
  for (let press = 0; press < 5; press++) {
    const before = await step.textContent();
    await button(page, 'Previous step of n3').click();
    await expect(step).not.toHaveText(before ?? '');
    tops.add((await page.getByRole('region', { name: 'On disk' }).boundingBox())?.y);
  }
  expect([...tops]).toHaveLength(1);
});

test('the keyboard reaches a server and its link, and returns to the stage', async ({ page }) => {
  await openPaused(page, RAFT);
  await toldOf(page, 'n1').press('Enter');
  await button(page, 'Look inside').press('Enter');
  await expect(page.getByRole('group', { name: 'Selection' })).toBeFocused();
  await expect(page.locator('[aria-live]', { hasText: 'Inside n1. Last step' })).toBeAttached();
  await button(page, 'Previous step of n1').press('Enter');
  await expect(
    page.locator('[aria-live]', { hasText: 'n1 receives “AppendEntries' }),
  ).toBeAttached();
  await button(page, 'More for n1').press('Enter');
  await page.getByRole('menuitem', { name: 'Link…' }).press('Enter');
  await expect(button(page, 'Back to n1')).toBeFocused();
  await button(page, 'n1 – n2').press('Enter');
  await button(page, 'Cut both ways').press('Enter');
  await expect(button(page, 'Heal both ways')).toBeFocused();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(toldOf(page, 'n1')).toBeFocused();
});

for (const mode of ['present', 'embed', 'present&show=stage']) {
  test(`a link opens its server with ?${mode}, and Escape closes only the panel`, async ({
    page,
  }) => {
    await openLink(page, `?${mode}${RAFT}&open=details&node=n2`);
    await expect(button(page, 'commitIndex')).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(panelOf(page, 'n2')).toBeHidden();
    await expect(page.getByRole('banner')).toHaveCount(0);
  });
}

test('Present shows the commit of Raft’s leader with its guard, and every variable', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openLink(page, `?present${RAFT_AFTER_WRITE}&open=details&node=n3`);
  const panel = panelOf(page, 'n3');
  for (const text of ['log[N].term ≠ currentTerm', 'applyUpTo(N)', 'heartbeat timer'])
    await expect(panel.getByText(text).first()).toBeInViewport({ ratio: 1 });
});

test('a pair shows the server of either cluster, and its arrows move both', async ({ page }) => {
  await page.goto('./#/pair/who-answers?t=4.2');
  const panel = panelOf(page, 'n');
  await clickServer(page, 'n2');
  await expect(page.getByRole('tab', { name: 'Multi-master', selected: true })).toBeVisible();
  await expect(panel).not.toContainText('currentTerm');
  await page.getByRole('tab', { name: 'Raft' }).click();
  await expect(panel).toContainText('currentTerm');
  await page.getByRole('tab', { name: 'Multi-master' }).click();
  await button(page, 'Previous step of n2').click();
  await expect.poll(() => shownSeconds(page)).toBeLessThan(4.2);
  await expect(panel).toContainText(`${(await shownSeconds(page)).toFixed(3)} s`);
  await button(page, 'Close the panel').click();
  await expect(panel).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('a tap opens the menu with Look inside first, and an action returns to the stage', async ({
    page,
  }) => {
    await openPaused(page, RAFT);
    await nodeOf(page, 'n3').getByText('n3', { exact: true }).tap();
    await page.getByRole('toolbar', { name: 'Actions for n3' }).getByRole('button').first().tap();
    await expect(button(page, 'matchIndex')).toBeInViewport({ ratio: 1 });
    expect(await seriousAxeViolations(page)).toEqual([]);
    await button(page, 'Isolate').tap();
    await expect(stageOf(page)).toBeVisible();
  });
});

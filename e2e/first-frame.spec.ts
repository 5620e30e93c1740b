import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test.use({ isImpatient: true });

const frameOf = (page: Page) => page.locator('[data-first-frame]');
const crashed = (page: Page) => page.locator('[data-node][data-status="down"]');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

/** Opens an address while every script file is held back. Returns the function that lets them load. */
const openHeld = async (page: Page, address = './'): Promise<() => Promise<void>> => {
  let resolve = (): void => {};
  const promise = new Promise<void>((settle) => {
    resolve = settle;
  });
  await page.route('**/assets/*.js', async (route) => {
    await promise;
    await route.continue();
  });
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
  return async () => {
    resolve();
    await expect(page.locator('[data-first-frame], .first')).toHaveCount(0);
  };
};

/** The look of a drawn element, and its box. */
type Drawn = { look: string; box: number[] };

/** Lists every drawn control, label, node and link, as source text for the page. */
const MEASURE = `() => [...document.querySelectorAll('#root :is(a, button, p, text, [data-node] circle, [data-node] rect, [data-link] > path)')]
  .flatMap((each) => {
    const { x, y, width, height } = each.getBoundingClientRect();
    const { color, fill } = getComputedStyle(each);
    const look = [each.getAttribute('class'), each.textContent, color, fill].join(' ');
    return width === 0 ? [] : [{ look, box: [x, y, width, height] }];
  })`;

const isSame = (one: Drawn, other: Drawn): boolean =>
  one.look === other.look &&
  one.box.every((value, index) => Math.abs(value - other.box[index]!) < 0.5);

const WINDOWS = [
  [2560, 1300],
  [1440, 900],
  [1287, 711],
  [1024, 768],
  [820, 1180],
  [412, 839],
  [390, 664],
  [375, 667],
  [844, 340],
] as const;

for (const [width, height] of WINDOWS)
  test(`at ${width} × ${height} the live page replaces the first frame without moving anything`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const release = await openHeld(page);
    await expect(frameOf(page).locator('[data-node]')).toHaveCount(7);
    await page.evaluate(() => document.fonts.ready.then(() => {}));
    const before = await page.evaluate<Drawn[]>(`(${MEASURE})()`);
    // The observer runs before the browser can paint, so this is the next picture that the user sees.
    await page.evaluate(`void new MutationObserver((_, observer) => {
      observer.disconnect();
      window.firstLive = (${MEASURE})();
    }).observe(document.getElementById('root'), { childList: true })`);
    await release();
    expect(before.length).toBeGreaterThan(50);
    const live = await page.evaluate<Drawn[]>('window.firstLive');
    expect(before.filter((each) => !live.some((other) => isSame(each, other)))).toEqual([]);
  });

test('a click on Crash before the scripts load crashes the leader', { tag: '@quick' }, async ({
  page,
}) => {
  const release = await openHeld(page);
  await button(page, /^Crash/).click();
  await release();
  await expect(crashed(page)).toHaveAttribute('data-node', 'n3');
  await expect(button(page, /^Crash/)).toBeFocused();
});

test('early keys and clicks take effect in their order', async ({ page }) => {
  const release = await openHeld(page);
  await page.locator('[data-node="n2"]').click();
  await page.keyboard.press('k');
  await page.keyboard.press('s');
  await release();
  await expect(crashed(page)).toHaveAttribute('data-node', 'n2');
  await expect(page.getByRole('region', { name: 'Setup' })).toContainText('Seed');
});

test('text that is typed before the scripts load is sent, and is no shortcut', async ({ page }) => {
  const release = await openHeld(page);
  await page.getByRole('textbox', { name: 'Data to send' }).click();
  await page.keyboard.type('drink=milk\n');
  await release();
  await expect(button(page, /^client c1, put drink=milk,/)).toBeVisible();
  await expect(crashed(page)).toHaveCount(0);
});

test('a mouse button that is down while the live page takes over still clicks', async ({
  page,
}) => {
  const release = await openHeld(page);
  await button(page, /^Crash/).hover();
  await page.mouse.down();
  await release();
  await page.mouse.up();
  await expect(crashed(page)).toHaveCount(1);
});

test('the first frame follows a turn of the phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const release = await openHeld(page);
  await expect(frameOf(page)).toHaveAttribute('data-arrangement', 'below');
  await page.setViewportSize({ width: 844, height: 340 });
  await expect(frameOf(page)).toHaveAttribute('data-arrangement', 'aside');
  await expect(page.locator('[data-node="n5"]')).toBeInViewport({ ratio: 1 });
  await release();
});

test('following a link withdraws the first frame and drops the clicks made in it', async ({
  page,
}) => {
  const release = await openHeld(page);
  await button(page, /^Crash/).click();
  await page.evaluate(() => location.assign('#/paxos'));
  await expect(page.locator('[data-node]')).toHaveCount(0);
  await release();
  await expect(page).toHaveTitle(/Free play/);
  await expect(button(page.getByRole('toolbar', { name: 'Tools' }), /^Crash/)).toBeVisible();
  await expect(crashed(page)).toHaveCount(0);
});

for (const address of ['./#/paxos', './#/raft/figure-8', './#/course', './?embed', './?present'])
  test(`${address} never shows the home page’s cluster`, async ({ page }) => {
    const release = await openHeld(page, address);
    await expect(page.locator('[data-node]')).toHaveCount(0);
    await release();
  });

test.describe('with panels left open', () => {
  test.use({ hasPanelsOpen: true });

  test('the page waits with its placeholder, since the stage will be smaller', async ({ page }) => {
    const release = await openHeld(page);
    await expect(page.getByText('Quorate simulates distributed systems.')).toBeVisible();
    await expect(page.locator('[data-node]')).toHaveCount(0);
    await release();
  });
});

test('axe finds nothing serious in the first frame', async ({ page }) => {
  const release = await openHeld(page);
  await expect(frameOf(page)).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await release();
});

test.describe('on a host whose own policy refuses inline scripts and styles', () => {
  test.use({ mayLogErrors: true });

  test('the page still opens, with its styles and the chosen theme', async ({ page, baseURL }) => {
    await page.addInitScript(() => localStorage.setItem('quorate.theme', 'dark'));
    await page.route(baseURL!, async (route) => {
      const policy = "script-src 'self' 'wasm-unsafe-eval'; style-src 'self'";
      const response = await route.fetch();
      const headers = { 'content-type': 'text/html', 'content-security-policy': policy };
      await route.fulfill({ body: await response.text(), headers });
    });
    await page.goto('./');
    await expect(page.locator('#root .Stage-scene')).toHaveCSS('position', 'absolute');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await button(page, /^Crash leader/).click();
    await expect(crashed(page)).toHaveCount(1);
  });
});

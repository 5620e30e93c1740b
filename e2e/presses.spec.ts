import type { Locator, Page } from '@playwright/test';
import { nodeOf, openLink, openPaused, toldOf } from './cluster.ts';
import { countRenders } from './count-renders.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

const FREE_PLAY = '#/raft/free-play?t=1';

/** The components that each click renders before its paint. A higher count needs a reason. */
const MAX_RENDERS = { write: 29, crash: 42, menu: 8, partition: 24, server: 29 };

const tool = (page: Page, name: RegExp): Locator =>
  page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name }).first();

/** Withholds every later frame and task, as a very slow device would, so that only the stage shows an action. */
const stopClock = (page: Page) => page.clock.pauseAt(Date.now() + 600_000);

/** Presses the middle of a control with the real pointer, without waiting until it is enabled or at rest. */
const press = async (page: Page, control: Locator): Promise<void> => {
  const { x, y, width, height } = await control.boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
};

test('a click renders few components before its paint, and changes only the stage', {
  tag: '@gate',
}, async ({ page }) => {
  await page.addInitScript(countRenders);
  await openPaused(page, FREE_PLAY);
  const click = async (control: Locator) => {
    await waitUntilSettled(page);
    return control.evaluate(async (element) => {
      const changed = new Set();
      const observer = new MutationObserver((records) => {
        for (const { target } of records) {
          const parent = target instanceof Element ? target : target.parentElement;
          if (parent?.closest('#root') && !parent.closest('.Stage-stage, [aria-haspopup]'))
            changed.add(parent.className);
        }
      });
      observer.observe(document.body, {
        subtree: true,
        childList: true,
        attributes: true,
        characterData: true,
      });
      const files = document.querySelectorAll('link').length;
      window.renders = 0;
      element.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      // React renders a click in microtasks, and no other task can come between them.
      for (let turn = 0; turn < 20; turn++) await null;
      observer.disconnect();
      return {
        renders: window.renders,
        changed: [...changed],
        downloads: document.querySelectorAll('link').length - files,
      };
    });
  };
  for (const [name, control] of Object.entries({
    write: tool(page, /^Write/),
    crash: tool(page, /^Crash/),
    menu: tool(page, /^Partition/),
    partition: page.getByRole('menuitem').first(),
    server: nodeOf(page, 'n2'),
  })) {
    const { changed, downloads, renders } = await click(control);
    expect.soft(changed, name).toEqual([]);
    expect.soft(renders, name).toBeGreaterThan(0);
    expect.soft(renders, name).toBeLessThanOrEqual(MAX_RENDERS[name]);
    if (name === 'server') expect(downloads).toBe(0);
  }
});

test.describe('while the toolbar has yet to show an action', () => {
  test.beforeEach(async ({ page }) => {
    await page.clock.install();
    await openLink(page, FREE_PLAY);
  });

  test('Restart takes a press just after Crash', async ({ page }) => {
    await stopClock(page);
    await press(page, tool(page, /^Crash/));
    await expect(nodeOf(page, 'n3')).toHaveAttribute('data-status', 'down');
    await expect(tool(page, /^Restart/)).toBeDisabled();
    await press(page, tool(page, /^Restart/));
    await expect(nodeOf(page, 'n3')).toHaveAttribute('data-status', 'up');
  });

  test('Write asks for a side just after a partition, and sends just after Heal', async ({
    page,
  }) => {
    await tool(page, /^Partition/).click();
    await stopClock(page);
    await press(page, page.getByRole('menuitem').first());
    await expect(tool(page, /^Write/)).not.toHaveAttribute('aria-haspopup');
    await press(page, tool(page, /^Write/));
    await expect(page.getByRole('menuitem', { name: /^Write at/ })).toHaveCount(2);
    await press(page, tool(page, /^Heal/));
    await expect(tool(page, /^Write/)).toHaveAttribute('aria-haspopup', 'menu');
    await press(page, tool(page, /^Write/));
    await expect(nodeOf(page, 'c1')).toContainText('saving');
  });
});

test('an election changes no item of a menu under the pointer', async ({ page }) => {
  await openPaused(page, FREE_PLAY);
  await tool(page, /^Crash/).click();
  await tool(page, /^Partition/).click();
  const items = page.getByRole('menuitem');
  await items.first().hover();
  const before = await items.allTextContents();
  await page.getByRole('button', { name: 'Result' }).dispatchEvent('click');
  await expect(toldOf(page, 'n\\d, leader, term 2')).toBeVisible();
  await waitUntilSettled(page);
  await expect(items).toHaveText(before);
  await page.mouse.move(0, 0);
  await expect(items).not.toHaveText(before);
});

test('a server’s panel is fitted in its first frame', async ({ page }) => {
  await openPaused(page, FREE_PLAY);
  const frames = await nodeOf(page, 'n3').evaluate(async (node) => {
    node.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    const seen = [];
    while (seen.length < 10) {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      const panel = document.querySelector('[data-density]');
      const top = panel?.querySelector('[data-variable]')?.getBoundingClientRect().top;
      if (panel) seen.push(top);
    }
    return seen;
  });
  expect([...new Set(frames)]).toEqual([expect.any(Number)]);
});

test('a server’s panel opens without a download once the page has settled', async ({ page }) => {
  await openPaused(page, '#/dynamo/free-play?t=1');
  await waitUntilSettled(page, { includesPrefetch: true });
  await page.route('**/assets/*', () => {});
  await nodeOf(page, 'n2').dispatchEvent('click');
  await expect(page.locator('[data-density] [data-variable]').first()).toBeVisible();
});

import type { Page } from '@playwright/test';
import { openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { test as hostTest } from './host.ts';
import { sendTwoWords, type Tab, typeWhileStarting } from './typing.ts';

const tabOf = (page: Page): Tab => ({
  goto: (url) => page.goto(url, { waitUntil: 'commit' }),
  mouseDown: async (selector) => {
    await page.hover(selector);
    await page.mouse.down();
  },
  mouseUp: () => page.mouse.up(),
  type: async (text) => {
    for (const key of text) await page.keyboard.press(key === '←' ? 'ArrowLeft' : key);
  },
  evaluate: (expression) => page.evaluate(expression),
});

test('each typed word replaces the offered value, and Space then pauses', async ({ page }) => {
  await page.goto('./');
  await sendTwoWords(tabOf(page));
});

hostTest('the field sends exactly what is typed while the application starts', ({ host, page }) =>
  typeWhileStarting(tabOf(page), host),
);

test('the Enter that confirms an input method’s word does not send it', async ({ page }) => {
  await openLink(page, '#/raft/free-play?t=1');
  const field = page.getByLabel('Data to send');
  await field.fill('お茶');
  await field.dispatchEvent('keydown', { key: 'Enter', keyCode: 229 });
  await expect(field).toHaveValue('お茶');
  await field.press('Enter');
  await expect(field).toHaveValue('x=1');
});

import { expect, type Locator, type Page } from '@playwright/test';

const isSettled = (includesPrefetch: boolean): boolean => {
  const { pending, prefetching = '0' } = document.documentElement.dataset;
  // A plain page, or the page around an embed, has no work to count.
  if (document.getElementById('root') === null) return true;
  return pending === '0' && (!includesPrefetch || prefetching === '0');
};

/** Waits until no part is loading, and no seek or requested result is pending. Play and searches go on. */
export const waitUntilSettled = async (
  page: Page,
  { includesPrefetch = false } = {},
): Promise<void> => {
  await page.waitForFunction(isSettled, includesPrefetch, { polling: 25, timeout: 90_000 });
};

/** Makes `page.keyboard` wait until the page has settled. */
export const settleBeforeKeys = (page: Page): void => {
  for (const name of ['press', 'type', 'insertText'] as const) {
    const send = page.keyboard[name].bind(page.keyboard);
    page.keyboard[name] = async (...args) => {
      await waitUntilSettled(page);
      return send(...args);
    };
  }
};

/** Makes `setOffline` wait until no page of the context has a download under way or planned. */
export const settleBeforeOffline = (page: Page): void => {
  const context = page.context();
  const setOffline = context.setOffline.bind(context);
  context.setOffline = async (isOffline) => {
    for (const each of isOffline ? context.pages() : [])
      await waitUntilSettled(each, { includesPrefetch: true });
    return setOffline(isOffline);
  };
};

/** Drags files over the page, which offers to open them. */
export const dragOver = async (page: Page, dataTransfer: unknown): Promise<void> => {
  await waitUntilSettled(page);
  await page.dispatchEvent('body', 'dragover', { dataTransfer });
  await expect(page.getByText(/^Drop a story, .* to open it$/)).toBeVisible();
};

/** Presses a key until something is shown. It looks only at a settled, paused page, so it cannot overshoot. */
export const pressUntil = async (
  page: Page,
  key: string,
  shown: Locator,
  most = 60,
): Promise<void> => {
  for (let presses = 0; presses < most; presses++) {
    await waitUntilSettled(page);
    await expect(page.locator('[data-playing="true"]')).toHaveCount(0);
    await waitUntilSettled(page);
    if (await shown.isVisible()) return;
    await page.keyboard.press(key);
  }
  await expect(shown).toBeVisible();
};

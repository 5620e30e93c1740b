import { expect, type Page } from '@playwright/test';

/**
 * Opens an address with only the files of its first step, and waits for its cluster.
 * Returns the function that lets the other files load.
 */
export const openWithFirstFiles = async (page: Page, hash: string): Promise<() => void> => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  // The document is parsed before any of its modules runs.
  await page.addInitScript(`globalThis.firstFiles = new Promise((resolve) =>
    document.addEventListener('readystatechange', () => resolve(
      [...document.querySelectorAll('link[rel$="preload"], script[src]')].map((tag) => tag.href ?? tag.src))))`);
  await page.route(/\/(assets|icons)\//, async (route) => {
    const urls = await page.evaluate<string[]>('firstFiles').catch(() => []);
    if (!urls.includes(route.request().url())) await released;
    await route.continue();
  });
  await page.goto(`./${hash}`, { waitUntil: 'commit' });
  await expect(page.locator('#root > :not([data-first-frame]) [data-node="n2"]')).toBeVisible();
  return release;
};

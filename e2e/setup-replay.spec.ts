import { decodeLink } from '../src/scenario/links/link.ts';
import { TEN_WRITES } from '../src/tools/bench/response.ts';
import { openLink, openSetup } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('a change of size can be stopped, and the address follows one that finishes', async ({
  page,
}) => {
  const sizeInAddress = () => decodeLink(new URL(page.url()).hash).scenario?.nodes;
  const chooseSeven = async () => {
    await openSetup(page);
    await page.getByRole('button', { name: '7', exact: true }).click();
  };
  await openLink(page, TEN_WRITES);
  await expect(page.locator('span[data-outcome]')).toHaveAttribute('aria-busy', 'false');
  // A click from the test could come after the replay has finished.
  await page.evaluate(() =>
    new MutationObserver((_, observer) => {
      const stop = [...document.querySelectorAll('button')].find(({ textContent }) =>
        textContent.startsWith('Stop'),
      );
      if (stop) observer.disconnect();
      stop?.click();
    }).observe(document.body, { childList: true, subtree: true }),
  );
  await chooseSeven();
  await expect(page.locator('#root')).toContainText('the setup has not changed');
  await expect(page.getByRole('button', { name: /^Setup/ })).toContainText('5 servers');
  expect(sizeInAddress()).toBe(5);
  await chooseSeven();
  await expect(page.locator('[data-node="n7"]')).toBeVisible();
  await expect.poll(sizeInAddress).toBe(7);
});

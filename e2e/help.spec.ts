import { packageVersion } from '../src/cli/package-info.ts';
import { seriousAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test('Help serves the manual and follows links between its pages', async ({ page }) => {
  await page.goto('./#/help');
  await expect(page.getByRole('main')).toContainText(`Version ${packageVersion}.`);
  await page.getByRole('link', { name: 'Teaching', exact: true }).click();
  await page.getByRole('link', { name: 'Embed', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Embedding', exact: true })).toBeInViewport();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.goto('./#/help/formats');
  await page.getByRole('navigation', { name: 'On this page' }).getByText('Schedules').click();
  await expect(page.getByRole('heading', { name: 'Schedules' })).toBeInViewport();
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a released address opens its section, whose picture loads or is left out', async ({
  page,
}) => {
  const heading = page.getByRole('heading', { name: 'Labs', exact: true });
  const picture = page.getByRole('img', { name: /^A lab after/ });
  await page.goto('./#/help/labs/debugging');
  await expect(picture).toHaveJSProperty('naturalWidth', 1_200);
  await expect(heading).toBeInViewport();
  await page.route('**/*.webp', (route) => route.fulfill({ body: 'Not found' }));
  await page.reload();
  await expect(heading).toBeVisible();
  await expect(picture).toHaveCount(0);
});
